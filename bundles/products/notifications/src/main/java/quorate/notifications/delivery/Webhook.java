package quorate.notifications.delivery;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.Set;
import javax.net.ssl.SSLContext;
import quorate.notifications.config.Entry;
import quorate.notifications.config.WebhookRequest;
import quorate.notifications.core.Notification;
import quorate.notifications.core.Outcome;

/** Calls a webhook. Redirects are not followed, because the headers can contain secrets. */
final class Webhook {
    /** The statuses that can depend on the message. */
    private static final Set<Integer> REJECTIONS = Set.of(400, 403, 413, 414, 422, 431, 500);

    private Webhook() {}

    static Outcome send(Entry target, Notification message, SSLContext tls) throws IOException, InterruptedException {
        var request = WebhookRequest.of(target, message).build();
        var client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
        try {
            var response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            int status = response.statusCode();
            return status / 100 == 2
                    ? Outcome.DELIVERED
                    : new Outcome(
                            REJECTIONS.contains(status) ? Outcome.Kind.REJECTED : Outcome.Kind.FAILED,
                            "the server replied with HTTP status " + status);
        } catch (ConnectException _) {
            return new Outcome(
                    Outcome.Kind.FAILED, "cannot connect to " + request.uri().getAuthority());
        } finally {
            client.shutdownNow();
        }
    }
}

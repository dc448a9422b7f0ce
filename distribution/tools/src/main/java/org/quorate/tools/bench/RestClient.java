package org.quorate.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.quorate.launcher.StartException;
import org.quorate.support.TrustedCertificates;

/** Calls the REST API of node 1 with the tokens of a {@link GuestSite}, over one connection. */
final class RestClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration TASK_POLL = Duration.ofMillis(10);
    private static final Pattern UPID = Pattern.compile("\\{\"data\":\"(UPID:[^\"]+)\"}\\s*");

    private final HttpClient http;
    private final String base;

    /** Waits until the node listens, and trusts the cluster's CA. */
    RestClient(QuorateNodes cluster, Path mount) throws StartException, InterruptedException {
        Poll.until("n1 serves the REST API", () -> cluster.succeeds(1, "rest:port"));
        base = "https://127.0.0.1:" + cluster.shell(1, "rest:port").strip() + "/api2/json";
        var authority = mount.resolve("pve-root-ca.pem");
        try (var pem = Files.newInputStream(authority)) {
            var tls = SSLContext.getInstance("TLS");
            var trusted = TrustedCertificates.only(
                    CertificateFactory.getInstance("X.509").generateCertificates(pem));
            tls.init(null, new TrustManager[] {trusted}, null);
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .sslContext(tls)
                    .build();
        } catch (IOException | GeneralSecurityException e) {
            throw StartException.environment(authority + ": " + e);
        }
    }

    /** Sends a request such as {@code GET /nodes}, and returns the reply. Waits for a task that it starts. */
    String call(String request, boolean tenant) throws StartException, InterruptedException {
        var reply = send(request, tenant);
        var task = UPID.matcher(reply);
        if (task.matches()) {
            var status = "GET /nodes/n1/tasks/" + URLEncoder.encode(task.group(1), UTF_8) + "/status";
            Poll.until(
                    request + " has ended",
                    TASK_POLL,
                    TIMEOUT,
                    () -> send(status, tenant).contains("\"exitstatus\""));
            var result = send(status, tenant);
            if (!result.contains("\"exitstatus\":\"OK\"")) {
                throw StartException.environment(request + " failed: " + result);
            }
        }
        return reply;
    }

    private String send(String request, boolean tenant) throws StartException, InterruptedException {
        var parts = request.split(" ", 2);
        try {
            var response = http.send(
                    HttpRequest.newBuilder(URI.create(base + parts[1]))
                            .method(parts[0], HttpRequest.BodyPublishers.noBody())
                            .header("Authorization", "PVEAPIToken=" + GuestSite.token(tenant))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw StartException.environment(
                        request + ": status " + response.statusCode() + ": " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw StartException.environment(request + ": " + e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}

package org.quorate.integration.surface;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Calls the REST API of the nodes that have one CA, as any user of the fixture. */
final class RestClient {
    static final String ROOT = "root@pam";
    static final String FORM = "application/x-www-form-urlencoded";

    private static final String ANONYMOUS = "anonymous";
    private static final String PASSWORD = "surface-password";

    private final HttpClient client;
    private final Map<String, Map<String, String>> logins = new ConcurrentHashMap<>();

    RestClient(String caCertificate) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "ca",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(caCertificate.getBytes(UTF_8))));
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder().sslContext(context).build();
    }

    /**
     * Sends a request. An event stream is closed at once, and its output is empty.
     *
     * @param api the URL of {@code /api2/json}
     * @param caller {@code anonymous}, a user, or the value of an {@code Authorization} header
     */
    Reply call(String api, String caller, String method, String path, String type, byte[] body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(api + path))
                .method(method, BodyPublishers.ofByteArray(body))
                .header("Content-Type", type);
        credentials(api, caller).forEach(request::header);
        var response = client.send(request.build(), BodyHandlers.ofInputStream());
        try (var in = response.body()) {
            boolean stream =
                    response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
            return new Reply(response.statusCode(), stream ? "" : new String(in.readAllBytes(), UTF_8), "");
        }
    }

    private Map<String, String> credentials(String api, String caller) throws IOException, InterruptedException {
        if (caller.equals(ANONYMOUS)) {
            return Map.of();
        }
        if (caller.startsWith("PVEAPIToken=") || caller.startsWith("QuorateJoinToken ")) {
            return Map.of("Authorization", caller);
        }
        var headers = logins.get(caller);
        if (headers == null) {
            var form = "username=" + caller + "&password=" + PASSWORD;
            var reply = call(api, ANONYMOUS, "POST", "/access/ticket", FORM, form.getBytes(UTF_8));
            if (reply.status() != 200) {
                throw new IOException(caller + " cannot log in: " + reply);
            }
            var data = Shape.json(reply.output()).orElseThrow().asJsonObject().getJsonObject("data");
            headers = Map.of(
                    "Cookie",
                    "PVEAuthCookie=" + data.getString("ticket"),
                    "CSRFPreventionToken",
                    data.getString("CSRFPreventionToken"));
            logins.put(caller, headers);
        }
        return headers;
    }
}

package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Asks the REST API of a node, which it knows by the authority of the cluster. */
final class ApiClient implements AutoCloseable {
    private static final Pattern TICKET = Pattern.compile("\"ticket\":\"([^\"]+)\"");
    private static final Pattern CSRF = Pattern.compile("\"CSRFPreventionToken\":\"([^\"]+)\"");

    private final String server;
    private final HttpClient client;

    /** Who it is: names and values in turn. */
    String[] headers = {};

    /**
     * Nobody yet.
     *
     * @param server {@code HOST:PORT}
     * @param authority {@code pve-root-ca.pem}
     */
    ApiClient(String server, String authority) throws IOException, GeneralSecurityException {
        this.server = "https://" + server;
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "authority",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(authority.getBytes(UTF_8))));
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder().sslContext(context).build();
    }

    HttpResponse<String> call(String method, String path, String body) throws IOException, InterruptedException {
        return call(method, path, body, BodyHandlers.ofString());
    }

    /** A body that begins with a brace is JSON, any other a form. */
    <T> HttpResponse<T> call(String method, String path, String body, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(server + "/api2/json/" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header(
                        "Content-Type",
                        body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded");
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), handler);
    }

    HttpResponse<String> upload(String path, byte[] file) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(server + "/api2/json/" + path))
                .POST(HttpRequest.BodyPublishers.ofByteArray(file))
                .header("Content-Type", "application/octet-stream");
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    WebSocket webSocket(String path, String origin, WebSocket.Listener listener) {
        var builder = client.newWebSocketBuilder().subprotocols("binary").header("Origin", origin);
        for (int i = 0; i < headers.length; i += 2) {
            builder.header(headers[i], headers[i + 1]);
        }
        return builder.buildAsync(URI.create(server.replace("https", "wss") + "/api2/json/" + path), listener)
                .join();
    }

    /** Requests any path of the server, with only these headers. */
    HttpResponse<String> file(String method, String path, String... headers) throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(server + path)).method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** Sends an anonymous GET with another {@code Host} header, which Java's HTTP client does not permit. */
    String statusLine(String path, String host) throws IOException {
        try (var socket = connect()) {
            var request = "GET /api2/json/" + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }
    }

    /** Opens a connection, on which a read fails after 60 seconds. */
    SSLSocket connect() throws IOException {
        var address = URI.create(server);
        var socket = client.sslContext().getSocketFactory().createSocket(address.getHost(), address.getPort());
        socket.setSoTimeout(60_000);
        return (SSLSocket) socket;
    }

    /** Is that user from now on. */
    void login(String user, String password) throws IOException, InterruptedException {
        var form = "username=" + user + "&password=" + URLEncoder.encode(password, UTF_8);
        var answer = call("POST", "access/ticket", form).body();
        headers = new String[] {
            "Cookie", "PVEAuthCookie=" + first(TICKET, answer), "CSRFPreventionToken", first(CSRF, answer)
        };
    }

    private static String first(Pattern pattern, String text) {
        var found = pattern.matcher(text);
        assertThat(found.find()).as(text).isTrue();
        return found.group(1);
    }

    /** What was begun is broken off. */
    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}

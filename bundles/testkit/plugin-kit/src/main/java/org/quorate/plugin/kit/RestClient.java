package org.quorate.plugin.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends REST requests to one node as one user. Paths are relative to {@code /api2/json}. Thread safe. */
public final class RestClient {
    private static final String FORM = "application/x-www-form-urlencoded";

    private final HttpClient http;
    private final URI base;
    private final Map<String, String> credentials;

    RestClient(HttpClient http, int port) {
        this(http, URI.create("https://" + ClusterNode.REST_ADDRESS + ":" + port + "/api2/json/"), Map.of());
    }

    private RestClient(HttpClient http, URI base, Map<String, String> credentials) {
        this.http = http;
        this.base = base;
        this.credentials = credentials;
    }

    /** Creates an HTTP client that trusts only the cluster's CA, given in PEM format. */
    static HttpClient trusting(String authority) throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "cluster",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(authority.getBytes(UTF_8))));
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder()
                .sslContext(context)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build();
    }

    /** Returns a client without credentials. */
    public RestClient anonymous() {
        return new RestClient(http, base, Map.of());
    }

    /**
     * Logs in and returns a client for that user.
     *
     * @throws AssertionError if the login is refused
     */
    public RestClient login(String user, String password) throws IOException, InterruptedException {
        var response = anonymous().post("access/ticket", Map.of("username", user, "password", password));
        if (response.status() != 200) {
            throw new AssertionError("the login of " + user + " failed: " + response);
        }
        return new RestClient(
                http,
                base,
                Map.of(
                        "Cookie",
                        "PVEAuthCookie=" + field(response, "ticket"),
                        "CSRFPreventionToken",
                        field(response, "CSRFPreventionToken")));
    }

    private static String field(RestResponse response, String name) {
        var matcher = Pattern.compile('"' + name + "\":\"([^\"]+)\"").matcher(response.body());
        if (!matcher.find()) {
            throw new AssertionError("the login response has no " + name + ": " + response);
        }
        return matcher.group(1);
    }

    /** Sends a GET request. The path may include an encoded query. */
    public RestResponse get(String path) throws IOException, InterruptedException {
        return send("GET", path, FORM, "");
    }

    /** Sends a POST request with form parameters. */
    public RestResponse post(String path, Map<String, String> parameters) throws IOException, InterruptedException {
        return send("POST", path, FORM, form(parameters));
    }

    /** Sends a PUT request with form parameters. */
    public RestResponse put(String path, Map<String, String> parameters) throws IOException, InterruptedException {
        return send("PUT", path, FORM, form(parameters));
    }

    /** Sends a DELETE request. */
    public RestResponse delete(String path) throws IOException, InterruptedException {
        return send("DELETE", path, FORM, "");
    }

    /** Sends a request with any method and body, and waits for at most {@link Await#DEFAULT_TIMEOUT}. */
    public RestResponse send(String method, String path, String contentType, String body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(base + (path.startsWith("/") ? path.substring(1) : path)))
                .timeout(Await.DEFAULT_TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", contentType);
        credentials.forEach(request::header);
        var response = http.send(request.build(), BodyHandlers.ofString());
        return new RestResponse(response.statusCode(), response.body());
    }

    private static String form(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(each -> URLEncoder.encode(each.getKey(), UTF_8) + "=" + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }
}

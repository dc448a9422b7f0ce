package org.quorate.provisioning.operation;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.quorate.access.PinnedServer;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.ProvisioningException;

/** A client for the REST API of a member, authenticated by the fingerprint of its certificate. */
final class ClusterApi {
    private static final int CONNECT_MILLIS = 10_000;

    /** A membership change can take 30 seconds. */
    private static final int READ_MILLIS = (int) Duration.ofSeconds(90).toMillis();

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 500;
    private static final int MAX_RESPONSE_BYTES = 32 * 1024 * 1024;

    private final String address;
    private final Optional<String> fingerprint;
    private final PinnedServer server;
    private final Map<String, String> headers = new TreeMap<>();

    private record Response(int status, JsonObject body) {
        JsonObject data() {
            return body.get("data") instanceof JsonObject data ? data : JsonValue.EMPTY_JSON_OBJECT;
        }
    }

    /** Creates a client.
     *
     * @param address {@code HOST:PORT} */
    ClusterApi(String address, Optional<String> fingerprint) {
        this.address = address;
        this.fingerprint = fingerprint.map(text -> text.toUpperCase(Locale.ROOT));
        this.server = new PinnedServer(fingerprint);
    }

    /**
     * Returns the fingerprint of the certificate that a server presents.
     *
     * @throws ProvisioningException if the server cannot be reached
     */
    static String fingerprint(String address) throws ProvisioningException {
        var unpinned = new ClusterApi(address, Optional.empty());
        try {
            unpinned.awaitReady();
        } catch (ProvisioningException e) { // without a fingerprint the handshake always fails
            return unpinned.server.found().orElseThrow(() -> e);
        }
        return unpinned.server.found().orElseThrow();
    }

    /**
     * Checks the certificate, and waits while the server is starting. A starting node opens its port before its routes exist.
     *
     * @throws ProvisioningException if the server cannot be reached or presents another certificate
     */
    void awaitReady() throws ProvisioningException {
        long start = System.nanoTime();
        try {
            while (isStarting() && System.nanoTime() - start < START_TIMEOUT.toNanos()) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (IOException e) {
            throw unreachable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProvisioningException.environment("interrupted; nothing was changed");
        }
    }

    private boolean isStarting() throws IOException {
        var connection = connect("GET", "version");
        try {
            int status = connection.getResponseCode();
            return status == HttpURLConnection.HTTP_NOT_FOUND || status == HttpURLConnection.HTTP_UNAVAILABLE;
        } finally {
            connection.disconnect();
        }
    }

    void useToken(String token) {
        headers.put("Authorization", "QuorateJoinToken " + token);
    }

    void login(String user, String password) throws ProvisioningException {
        var response = send("POST", "access/ticket", Map.of("username", user, "password", password));
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw loginFailure(user, response.status(), response.body());
        }
        var ticket = response.data();
        if (ticket.containsKey("NeedTFA")) {
            throw ProvisioningException.environment(
                    address + ": " + user + " has a second factor, so the password is not"
                            + " sufficient; run 'pvecm token' there and use the command that it prints, or join with --use_ssh");
        }
        headers.put("Cookie", "PVEAuthCookie=" + URLEncoder.encode(text(ticket, "ticket"), UTF_8));
        headers.put("CSRFPreventionToken", text(ticket, "CSRFPreventionToken"));
    }

    /** Describes a failed login, and names the expected password if the server refused the credentials. */
    ProvisioningException loginFailure(String user, int status, JsonObject body) {
        var lines = new ArrayList<>(problems(status, body));
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            lines.add("give the password of " + user + " in the cluster, by default that of root on " + address
                    + "; or run 'pvecm token' there, and use the command that it prints");
        }
        return new ProvisioningException(ProvisioningException.ENVIRONMENT, lines);
    }

    /** Returns a mandatory field of a response. */
    String text(JsonObject response, String name) throws ProvisioningException {
        var text = response.getString(name, "");
        if (text.isEmpty()) {
            throw ProvisioningException.environment(
                    address + ": the response has no " + name + "; check that the host is a cluster member");
        }
        return text;
    }

    /** Calls the API and returns the object in {@code data}, or an empty object. */
    JsonObject call(String method, String path, Map<String, String> parameters) throws ProvisioningException {
        var response = send(method, path, parameters);
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new ProvisioningException(
                    ProvisioningException.ENVIRONMENT, problems(response.status(), response.body()));
        }
        return response.data();
    }

    /** Returns the {@code data} of a GET request, of any type. */
    JsonValue get(String path) throws ProvisioningException {
        var response = send("GET", path, Map.of());
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new ProvisioningException(
                    ProvisioningException.ENVIRONMENT, problems(response.status(), response.body()));
        }
        return response.body().getOrDefault("data", JsonValue.NULL);
    }

    /** Like {@link #call}, but returns empty if the server lacks the endpoint, as Proxmox VE may. */
    Optional<JsonObject> tryCall(String method, String path, Map<String, String> parameters)
            throws ProvisioningException {
        var response = send(method, path, parameters);
        return switch (response.status()) {
            case HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_NOT_IMPLEMENTED -> Optional.empty();
            case HttpURLConnection.HTTP_OK -> Optional.of(response.data());
            default ->
                throw new ProvisioningException(
                        ProvisioningException.ENVIRONMENT, problems(response.status(), response.body()));
        };
    }

    private Response send(String method, String path, Map<String, String> parameters) throws ProvisioningException {
        try {
            var connection = connect(method, path);
            if (!parameters.isEmpty()) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(form(parameters));
            }
            int status = connection.getResponseCode();
            try (var in = status < HttpURLConnection.HTTP_BAD_REQUEST
                    ? connection.getInputStream()
                    : connection.getErrorStream()) {
                return new Response(status, read(in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES)));
            }
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private ProvisioningException unreachable(IOException e) {
        return ProvisioningException.environment(fingerprintMismatch()
                .orElse(address + " does not respond as the REST API of a node: " + IoErrors.describe(e)));
    }

    private HttpsURLConnection connect(String method, String path) throws IOException {
        var connection = (HttpsURLConnection)
                URI.create("https://" + address + "/api2/json/" + path).toURL().openConnection();
        connection.setSSLSocketFactory(sockets());
        connection.setHostnameVerifier((_, _) -> true); // the certificate is pinned instead
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        headers.forEach(connection::setRequestProperty);
        return connection;
    }

    private SSLSocketFactory sockets() throws IOException {
        try {
            return server.context().getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java runtime does not support TLS", e);
        }
    }

    private static byte[] form(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), UTF_8))
                .collect(Collectors.joining("&"))
                .getBytes(UTF_8);
    }

    private static JsonObject read(byte[] response) throws IOException {
        try (var reader = Json.createReader(new ByteArrayInputStream(response))) {
            return reader.readObject();
        } catch (RuntimeException e) { // also the limits of the parser, which are not JsonExceptions
            throw new IOException("the response is not JSON", e);
        }
    }

    private List<String> problems(int status, JsonObject response) {
        var lines = new ArrayList<String>();
        response.getString("message", "status " + status).lines().forEach(line -> lines.add(address + ": " + line));
        if (response.get("errors") instanceof JsonObject errors) {
            errors.forEach((name, _) -> lines.add(address + ": " + name + " " + errors.getString(name, "is invalid")));
        }
        return lines;
    }

    /** Describes a certificate that does not match the expected fingerprint. */
    private Optional<String> fingerprintMismatch() {
        return server.found()
                .filter(found -> !fingerprint.filter(found::equals).isPresent())
                .map(found -> "the certificate of that node has the fingerprint " + found
                        + fingerprint
                                .map(text -> ", not " + text + "; check the address of the node")
                                .orElse("; if that is correct, pass it with --fingerprint"));
    }
}

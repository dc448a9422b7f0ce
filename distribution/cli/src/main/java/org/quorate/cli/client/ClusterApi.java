package org.quorate.cli.client;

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
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/** The REST API of a node, which is known by the fingerprint of its certificate. */
final class ClusterApi {
    private static final int CONNECT_MILLIS = 10_000;

    /** A change of the cluster may take half a minute. */
    private static final int ANSWER_MILLIS = (int) Duration.ofSeconds(90).toMillis();

    private static final int LARGEST_ANSWER = 4 * 1024 * 1024;

    private final String address;
    private final Optional<String> fingerprint;
    private final PinnedServer server;
    private final Map<String, String> headers = new TreeMap<>();

    private record Answer(int status, JsonObject body) {
        JsonObject data() {
            return body.get("data") instanceof JsonObject data ? data : JsonValue.EMPTY_JSON_OBJECT;
        }
    }

    /**
     * One server.
     *
     * @param address {@code HOST:PORT}
     */
    ClusterApi(String address, Optional<String> fingerprint) {
        this.address = address;
        this.fingerprint = fingerprint.map(text -> text.toUpperCase(Locale.ROOT));
        this.server = new PinnedServer(fingerprint);
    }

    /** That of the certificate which a server shows; absent if there is none. */
    static Optional<String> fingerprint(String address) {
        var stranger = new ClusterApi(address, Optional.empty());
        try {
            stranger.call("GET", "version", Map.of());
        } catch (StartException e) {
            // nobody is trusted without one
        }
        return stranger.server.found();
    }

    void useToken(String token) {
        headers.put("Authorization", "QuorateJoinToken " + token);
    }

    void login(String user, String password) throws StartException {
        var ticket = call("POST", "access/ticket", Map.of("username", user, "password", password));
        headers.put("Cookie", "PVEAuthCookie=" + URLEncoder.encode(text(ticket, "ticket"), UTF_8));
        headers.put("CSRFPreventionToken", text(ticket, "CSRFPreventionToken"));
    }

    /** What a node of a cluster always answers. */
    String text(JsonObject answer, String name) throws StartException {
        var text = answer.getString(name, "");
        if (text.isEmpty()) {
            throw StartException.environment(address + ": its answer has no " + name + "; is it a node of a cluster?");
        }
        return text;
    }

    /** The object in {@code data}; an empty one if there is none. */
    JsonObject call(String method, String path, Map<String, String> parameters) throws StartException {
        var answer = ask(method, path, parameters);
        if (answer.status() != HttpURLConnection.HTTP_OK) {
            throw new StartException(StartException.ENVIRONMENT, problems(answer.status(), answer.body()));
        }
        return answer.data();
    }

    /** The same of a call that Proxmox VE does not have; nothing then. */
    Optional<JsonObject> tryCall(String method, String path, Map<String, String> parameters) throws StartException {
        var answer = ask(method, path, parameters);
        return switch (answer.status()) {
            case HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_NOT_IMPLEMENTED -> Optional.empty();
            case HttpURLConnection.HTTP_OK -> Optional.of(answer.data());
            default -> throw new StartException(StartException.ENVIRONMENT, problems(answer.status(), answer.body()));
        };
    }

    private Answer ask(String method, String path, Map<String, String> parameters) throws StartException {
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
                return new Answer(status, read(in == null ? new byte[0] : in.readNBytes(LARGEST_ANSWER)));
            }
        } catch (IOException e) {
            throw StartException.environment(
                    complaint().orElse(address + " does not answer as a node with its REST API: " + Reason.of(e)));
        }
    }

    private HttpsURLConnection connect(String method, String path) throws IOException {
        var connection = (HttpsURLConnection)
                URI.create("https://" + address + "/api2/json/" + path).toURL().openConnection();
        connection.setSSLSocketFactory(sockets());
        connection.setHostnameVerifier((_, _) -> true); // it is known by its certificate
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(ANSWER_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        headers.forEach(connection::setRequestProperty);
        return connection;
    }

    private SSLSocketFactory sockets() throws IOException {
        try {
            return server.context().getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java has no TLS", e);
        }
    }

    private static byte[] form(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), UTF_8))
                .collect(Collectors.joining("&"))
                .getBytes(UTF_8);
    }

    private static JsonObject read(byte[] answer) throws IOException {
        try (var reader = Json.createReader(new ByteArrayInputStream(answer))) {
            return reader.readObject();
        } catch (RuntimeException e) { // also the limits of the parser, which are not JsonExceptions
            throw new IOException("its answer is not JSON", e);
        }
    }

    private List<String> problems(int status, JsonObject answer) {
        var lines = new ArrayList<String>();
        answer.getString("message", "status " + status).lines().forEach(line -> lines.add(address + ": " + line));
        if (answer.get("errors") instanceof JsonObject errors) {
            errors.forEach((name, _) -> lines.add(address + ": " + name + " " + errors.getString(name, "is wrong")));
        }
        return lines;
    }

    /** What the operator has to decide. */
    private Optional<String> complaint() {
        return server.found()
                .filter(found -> !fingerprint.filter(found::equals).isPresent())
                .map(found -> "the certificate of that node has the fingerprint " + found
                        + fingerprint
                                .map(text -> ", not " + text + "; is it the right node?")
                                .orElse("; if that is right, give it with --fingerprint"));
    }
}

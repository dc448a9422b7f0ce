package org.quorate.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.quorate.access.PinnedServer;
import org.quorate.cli.client.CommandClient;
import org.quorate.launcher.StartException;

/** Calls the REST API of the node in a home directory. Address, fingerprint and credential come from the node's shell socket. */
final class HttpsApi {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    private final String program;
    private final Path home;

    /** Why the socket cannot serve the request. */
    private final String reason;

    private record Access(String address, String fingerprint, String credential) {}

    HttpsApi(String program, Path home, String reason) {
        this.reason = reason;
        this.program = program;
        this.home = home;
    }

    /** Makes one attempt, and returns the body of the response. */
    JsonObject send(Verb verb, List<String> path, Map<String, String> parameters, boolean retry)
            throws StartException, NotReadyException, InterruptedException {
        if (retry && verb != Verb.GET) { // each credential for writing is audited, so wait with a read
            exchange(access(false), Verb.GET, List.of("version"), Map.of());
        }
        return exchange(access(verb != Verb.GET), verb, path, parameters);
    }

    private Access access(boolean modifies) throws StartException, NotReadyException {
        var answer = CommandClient.ask(home, modifies ? "rest:writeaccess" : "rest:readaccess");
        var lines = answer.output().lines().toList();
        if (answer.errors().contains("--rest")) {
            throw StartException.environment(
                    program + ": " + reason + ", and " + answer.errors().strip());
        }
        if (answer.exitCode() != 0 && answer.errors().matches("(?s).*feature(:list| enable).*")) {
            throw StartException.environment(
                    program + ": " + reason
                            + ", and this node runs without the REST API; use another node, or restart it with '--rest 8006' (Debian package: QUORATE_REST in /etc/default/quorate)");
        }
        if (answer.exitCode() != 0 || lines.size() != 3) {
            throw new NotReadyException("the node is starting or runs Quorate 0.1.0: "
                    + answer.errors().strip());
        }
        if (lines.get(1).equals("-")) {
            throw new NotReadyException("the node has no certificate, and needs quorum to create one");
        }
        var listen = lines.getFirst();
        var port = listen.substring(listen.lastIndexOf(':') + 1);
        if (Integer.parseInt(port) == 0) {
            var chosen = CommandClient.ask(home, "rest:port");
            if (chosen.exitCode() != 0) {
                throw new NotReadyException("it has no port yet");
            }
            port = chosen.output().strip();
        }
        return new Access(host(listen) + ":" + port, lines.get(1), lines.get(2));
    }

    /** Returns the host at which this machine reaches a server that was started with {@code --rest listen}. */
    static String host(String listen) {
        var host = listen.substring(0, Math.max(0, listen.lastIndexOf(':')));
        try {
            if (host.isEmpty() || InetAddress.ofLiteral(host).isAnyLocalAddress()) {
                return host.contains(":") ? "[::1]" : "127.0.0.1";
            }
        } catch (IllegalArgumentException _) {
            return host; // a name
        }
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    private JsonObject exchange(Access access, Verb verb, List<String> path, Map<String, String> parameters)
            throws StartException, NotReadyException, InterruptedException {
        var form = parameters.entrySet().stream()
                .map(parameter -> encode(parameter.getKey()) + "=" + encode(parameter.getValue()))
                .collect(joining("&"));
        var request = HttpRequest.newBuilder(URI.create("https://" + access.address() + "/api2/json/"
                        + path.stream().map(HttpsApi::encode).collect(joining("/"))
                        + (verb.hasBody() || form.isEmpty() ? "" : "?" + form)))
                .timeout(RESPONSE_TIMEOUT)
                .header("Authorization", access.credential())
                .method(verb.method(), verb.hasBody() ? BodyPublishers.ofString(form) : BodyPublishers.noBody());
        if (verb.hasBody()) {
            request.header("Content-Type", "application/x-www-form-urlencoded");
        }
        try (var client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(new PinnedServer(Optional.of(access.fingerprint())).context())
                .build()) {
            var response = client.send(request.build(), BodyHandlers.ofInputStream());
            try (var body = response.body()) {
                if (response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream")) {
                    throw StartException.usage(
                            program + ": /" + String.join("/", path) + " is an event stream; use 'quorate timeline'");
                }
                if (response.statusCode() == UNAVAILABLE
                        && response.headers().allValues("Retry-After").contains("1")) {
                    throw new NotReadyException(
                            "a part of the API is starting or stopping"); // no route has received the request
                }
                return result(
                        verb.method() + " /" + String.join("/", path),
                        response.statusCode(),
                        new String(body.readAllBytes(), UTF_8));
            }
        } catch (ConnectException _) {
            throw new NotReadyException("nothing listens at " + access.address()
                    + "; after 'systemctl stop pveproxy' or 'quorate rest stop', start the API again");
        } catch (SSLHandshakeException e) {
            throw new NotReadyException(access.address() + ": " + e.getMessage());
        } catch (IOException | GeneralSecurityException e) {
            throw StartException.environment(program + ": no response from " + access.address() + " (" + e.getMessage()
                    + ")" + (verb == Verb.GET ? "; try again" : "; check whether the change was made"));
        }
    }

    private JsonObject result(String request, int status, String text) throws StartException, NotReadyException {
        JsonObject body;
        try (var reader = Json.createReader(new StringReader(text))) {
            body = reader.readObject();
        } catch (JsonException _) {
            if (status == NOT_FOUND || status == UNAVAILABLE) {
                throw new NotReadyException("the server has no routes yet");
            }
            throw StartException.environment(
                    program + ": the response with status " + status + " is not a JSON object");
        }
        return Api.checked(program, request, status, body);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}

package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocketHandshakeException;
import java.nio.channels.ByteChannel;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.rest.response.ForwardedBody;
import org.quorate.rest.websocket.AcceptedSocket;
import org.quorate.rest.websocket.NodeSocket;
import org.quorate.spi.operation.OperationException;
import org.quorate.support.Relay;

/** Turns authorized requests into WebSockets. */
final class Upgrades {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final String ACCEPTED = Upgrades.class.getName();

    private Upgrades() {}

    static boolean isRequested(ContainerRequestContext request) {
        return request.getMethod().equals("GET") && "websocket".equalsIgnoreCase(request.getHeaderString("Upgrade"));
    }

    /** A page of any origin can open a WebSocket with the user's cookie, but cannot set a header. */
    static void requireSameOrigin(ContainerRequestContext request) {
        var origin = request.getHeaderString("Origin");
        if (origin != null
                && !Callers.hasToken(request)
                && Stream.of("Host", "X-Forwarded-Host")
                        .map(request::getHeaderString)
                        .noneMatch(origin.replaceFirst("^https?://", "")::equalsIgnoreCase)) {
            throw OperationException.forbidden(
                    "a page of another origin cannot open a WebSocket; a reverse proxy must keep Host or set X-Forwarded-Host");
        }
    }

    static ByteChannel accept(ContainerRequestContext request) throws IOException {
        var channel = AcceptedSocket.accept((ServletRequest) request.getProperty(ServletGuard.REQUEST));
        request.setProperty(ACCEPTED, true);
        return channel;
    }

    /** Returns the response to an accepted handshake, for which Jersey writes nothing more. */
    static Optional<Response> response(ContainerRequestContext request) {
        return Optional.ofNullable(request.getProperty(ACCEPTED))
                .map(_ -> Response.status(SWITCHING_PROTOCOLS).build());
    }

    /** Connects the client to the WebSocket of another node, or returns that node's refusal. */
    static Response forward(ContainerRequestContext request, HttpClient client, HttpRequest copy)
            throws IOException, InterruptedException {
        var builder = client.newWebSocketBuilder();
        copy.timeout().ifPresent(builder::connectTimeout);
        copy.headers().map().forEach((name, values) -> builder.header(name, values.getFirst()));
        var node = new NodeSocket(builder, URI.create(copy.uri().toString().replaceFirst("https", "wss")));
        try {
            node.awaitOpen();
            Relay.start(accept(request), node);
            return response(request).orElseThrow();
        } catch (WebSocketHandshakeException e) {
            return Response.status(e.getResponse().statusCode())
                    .entity(new ForwardedBody(
                            Objects.toString(e.getResponse().body(), "").getBytes(UTF_8)))
                    .build();
        } finally {
            if (response(request).isEmpty()) {
                node.close();
            }
        }
    }
}

package org.quorate.rest.websocket;

import jakarta.servlet.ServletRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.core.CloseStatus;
import org.eclipse.jetty.websocket.core.CoreSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.FrameHandler;
import org.eclipse.jetty.websocket.core.OpCode;
import org.eclipse.jetty.websocket.core.WebSocketComponents;
import org.eclipse.jetty.websocket.core.server.Handshaker;
import org.eclipse.jetty.websocket.core.server.WebSocketNegotiator;
import org.quorate.spi.operation.OperationException;

/** The WebSocket of a client. It carries data only after the request that opened it has ended. */
public final class AcceptedSocket extends FrameChannel implements FrameHandler {
    private static final String PROTOCOL = "binary";

    private final CompletableFuture<CoreSession> session = new CompletableFuture<>();

    private AcceptedSocket() {}

    /** Sends the reply to a WebSocket handshake, or refuses an invalid one. */
    public static ByteChannel accept(ServletRequest handshake) throws IOException {
        var request = ServletContextRequest.getServletContextRequest(handshake);
        var server = request.getComponents();
        var components =
                new WebSocketComponents(null, null, server.getByteBufferPool(), null, null, server.getExecutor());
        var socket = new AcceptedSocket();
        WebSocketNegotiator negotiator = (offer, reply, _) -> {
            reply.setExtensions(List.of());
            if (offer.hasSubProtocol(PROTOCOL)) {
                reply.setAcceptedSubProtocol(PROTOCOL);
            }
            return socket;
        };
        var sent = new Callback.Completable();
        try {
            if (!Handshaker.newInstance()
                    .upgradeRequest(
                            negotiator,
                            request,
                            request.getServletContextResponse(),
                            sent,
                            components,
                            settings -> settings.setIdleTimeout(TIMEOUT))) {
                throw invalidHandshake();
            }
            sent.join();
            return socket;
        } catch (HttpException.RuntimeException | IllegalArgumentException _) {
            throw invalidHandshake();
        } catch (CompletionException e) {
            throw new IOException("the client has gone", e);
        }
    }

    private static OperationException invalidHandshake() {
        return new OperationException(
                OperationException.Kind.INVALID, "the WebSocket handshake is invalid; use version 13 over HTTP/1.1");
    }

    @Override
    public void onOpen(CoreSession opened, Callback callback) {
        callback.succeeded();
        session.complete(opened);
    }

    @Override
    public void onFrame(Frame frame, Callback callback) {
        var data = frame.hasPayload() ? frame.getPayload() : ByteBuffer.allocate(0);
        var handled = Callback.from(callback, () -> received(ByteBuffer.allocate(0)));
        switch (frame.getOpCode()) {
            case OpCode.TEXT -> session.join().close(CloseStatus.BAD_DATA, "send binary frames", callback);
            case OpCode.PING -> session.join().sendFrame(new Frame(OpCode.PONG, data), handled, false);
            case OpCode.PONG -> handled.succeeded();
            case OpCode.CLOSE -> callback.succeeded();
            default -> {
                received(data);
                callback.succeeded();
            }
        }
    }

    @Override
    public void onError(Throwable cause, Callback callback) {
        callback.succeeded(); // onClosed follows
    }

    @Override
    public void onClosed(CloseStatus status, Callback callback) {
        ended();
        callback.succeeded();
    }

    @Override
    void demand() {
        whenOpen(CoreSession::demand);
    }

    @Override
    void ping() {
        whenOpen(open -> open.sendFrame(new Frame(OpCode.PING), Callback.NOOP, false));
    }

    @Override
    Future<?> send(ByteBuffer data) {
        return session.thenCompose(open ->
                Callback.Completable.with(sent -> open.sendFrame(new Frame(OpCode.BINARY, data), sent, false)));
    }

    /** With the status "going away", Jetty does not wait for the peer's close frame, which no reader would demand. */
    @Override
    public void close() {
        ended();
        whenOpen(open -> open.close(CloseStatus.SHUTDOWN, null, Callback.NOOP));
    }

    private void whenOpen(Consumer<CoreSession> action) {
        var _ = session.thenAccept(action);
    }
}

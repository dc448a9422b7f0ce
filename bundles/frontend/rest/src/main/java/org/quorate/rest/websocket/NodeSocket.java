package org.quorate.rest.websocket;

import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A WebSocket to another node. */
public final class NodeSocket extends FrameChannel implements WebSocket.Listener {
    private final CompletableFuture<WebSocket> socket;

    /** Starts the handshake. */
    public NodeSocket(WebSocket.Builder builder, URI uri) {
        socket = builder.buildAsync(uri, this);
    }

    /** Waits for the handshake. A refusal is a {@link java.net.http.WebSocketHandshakeException}. */
    public void awaitOpen() throws IOException, InterruptedException {
        try {
            socket.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        }
    }

    @Override
    public void onOpen(WebSocket source) {
        // The default would demand a frame before the reader does.
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket source, ByteBuffer data, boolean last) {
        received(data);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket source, ByteBuffer message) {
        received(ByteBuffer.allocate(0));
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket source, int status, String reason) {
        ended();
        return null;
    }

    @Override
    public void onError(WebSocket source, Throwable error) {
        ended();
    }

    @Override
    void demand() {
        socket.join().request(1);
    }

    @Override
    void ping() {
        var _ = socket.join().sendPing(ByteBuffer.allocate(0));
    }

    @Override
    Future<?> send(ByteBuffer data) {
        return socket.join().sendBinary(data, true);
    }

    @Override
    public void close() {
        ended();
        var _ = socket.thenAccept(WebSocket::abort);
    }
}

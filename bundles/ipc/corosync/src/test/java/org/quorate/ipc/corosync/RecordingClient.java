package org.quorate.ipc.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.quorate.ipc.Credentials;
import org.quorate.ipc.IpcClient;
import org.quorate.ipc.IpcSession;

/** Records what a session sends. */
final class RecordingClient implements IpcClient {
    final Deque<ByteBuffer> replies = new ArrayDeque<>();
    final BlockingQueue<ByteBuffer> events = new LinkedBlockingQueue<>();
    boolean disconnected;

    /** Creates a request whose body is zeroed. */
    static ByteBuffer request(int id, int size) {
        return ByteBuffer.allocate(size)
                .order(ByteOrder.nativeOrder())
                .putInt(0, id)
                .putInt(8, size);
    }

    /** Returns the reply to a request. */
    ByteBuffer call(IpcSession session, ByteBuffer request) throws InterruptedException {
        assertThat(session.handle(request.getInt(0), request)).isTrue();
        return replies.remove();
    }

    @Override
    public Credentials credentials() {
        return new Credentials(4711, 0, 0);
    }

    @Override
    public void reply(ByteBuffer message) {
        replies.add(message);
    }

    @Override
    public void queue(ByteBuffer event) {
        events.add(event);
    }

    @Override
    public void flush() {}

    @Override
    public void disconnect(String reason) {
        disconnected = true;
    }

    @Override
    public void warn(String problem) {}
}

package org.quorate.ipc.corosync;

import java.nio.ByteBuffer;
import java.util.Map;
import org.quorate.ipc.IpcClient;
import org.quorate.ipc.IpcSession;

/** What all five services share: the check of a request's size, and the reply to an unknown one. */
abstract class CorosyncSession implements IpcSession {
    final IpcClient client;
    private final Map<Integer, Integer> minimumSizes;

    /** Takes the size of the fixed part of each known request, by ID. */
    CorosyncSession(IpcClient client, Map<Integer, Integer> minimumSizes) {
        this.client = client;
        this.minimumSizes = minimumSizes;
    }

    @Override
    public final boolean handle(int id, ByteBuffer request) throws InterruptedException {
        var minimum = minimumSizes.get(id);
        if (minimum == null) {
            return reply(Status.INVALID_PARAM.message(0));
        }
        if (request.limit() < minimum) {
            return malformed("request " + id + " has " + request.limit() + " bytes, and needs " + minimum);
        }
        return serve(id, request);
    }

    /** Handles a known request whose fixed part is complete. Returns false if it must be offered again. */
    abstract boolean serve(int id, ByteBuffer request) throws InterruptedException;

    /** Sends the reply, and returns true. */
    final boolean reply(ByteBuffer message) {
        client.reply(message);
        return true;
    }

    /** Ends the connection, because no library sends such a request. */
    final boolean malformed(String problem) {
        client.disconnect(problem);
        return false;
    }
}

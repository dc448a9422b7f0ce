package org.quorate.ipc.corosync;

import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;
import org.quorate.ipc.IpcClient;
import org.quorate.ipc.Messages;

/** Sends a client the changes of one key, or of all keys with a prefix. */
final class CmapTracker implements TrackedKeys.Listener {
    static final int ALL_BITS = 15;

    private static final int DELETED = 1;
    private static final int CHANGED = 2;
    private static final int ADDED = 4;
    private static final int PREFIX = 8;

    private final IpcClient client;
    private final String tracked;
    private final int mask;
    private final long cookie;

    CmapTracker(IpcClient client, String tracked, int mask, long cookie) {
        this.client = client;
        this.tracked = tracked;
        this.mask = mask;
        this.cookie = cookie;
    }

    long cookie() {
        return cookie;
    }

    @Override
    public void changed(String key, @Nullable CmapValue before, @Nullable CmapValue after) {
        int what = before == null ? ADDED : after == null ? DELETED : CHANGED;
        if ((mask & what) == 0 || !((mask & PREFIX) == 0 ? key.equals(tracked) : key.startsWith(tracked))) {
            return;
        }
        var next = CmapCodec.encode(after);
        var old = CmapCodec.encode(before);
        int size = 336 + next.length() + old.length();
        if (size > Messages.MAX_BYTES) {
            client.disconnect("the value of " + key + " is too large for an event");
            return;
        }
        var event = CmapCodec.putKey(Status.OK.message(9, size).putLong(cookie), 32, key)
                .putInt(296, what)
                .put(304, next.type())
                .put(312, old.type())
                .putLong(320, next.length())
                .putLong(328, old.length());
        client.event(old.putInto(next.putInto(event, 336), 336 + next.length()));
    }
}

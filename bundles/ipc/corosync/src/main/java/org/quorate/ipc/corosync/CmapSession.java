package org.quorate.ipc.corosync;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.KeyMap;
import org.quorate.config.cmap.KeyRefusedException;
import org.quorate.input.Excerpt;
import org.quorate.ipc.IpcClient;
import org.quorate.ipc.Messages;

/** A client of {@code cmap}. */
final class CmapSession extends CorosyncSession {
    private static final int SET = 0;
    private static final int DELETE = 1;
    private static final int GET = 2;
    private static final int ADD = 3;
    private static final int BEGIN_ITERATION = 4;
    private static final int NEXT = 5;
    private static final int END_ITERATION = 6;
    private static final int TRACK = 7;
    private static final int STOP_TRACKING = 8;
    private static final int CHOOSE_MAP = 9;

    private static final Map<Integer, Integer> SIZES = Map.of(
            SET,
            296,
            DELETE,
            280,
            GET,
            288,
            ADD,
            288,
            BEGIN_ITERATION,
            280,
            NEXT,
            24,
            END_ITERATION,
            24,
            TRACK,
            296,
            STOP_TRACKING,
            24,
            CHOOSE_MAP,
            24);

    private static final int MAX_HANDLES = 256;
    private static final String CLEAR = "stats.clear.";

    /** Continues after the last key, so it needs no copy of the map. */
    private static final class Iteration {
        final String prefix;

        @Nullable
        String last;

        Iteration(String prefix) {
            this.prefix = prefix;
        }
    }

    private interface Change {
        Status apply(String key) throws KeyRefusedException, InterruptedException;
    }

    private final KeyMap map;
    private final TrackedKeys keys;
    private final Handles<Iteration> iterations = new Handles<>(MAX_HANDLES);
    private final Handles<CmapTracker> trackers = new Handles<>(MAX_HANDLES);
    private boolean statistics;

    CmapSession(IpcClient client, KeyMap map, TrackedKeys keys) {
        super(client, SIZES);
        this.map = map;
        this.keys = keys;
    }

    @Override
    boolean serve(int id, ByteBuffer request) throws InterruptedException {
        return reply(
                switch (id) {
                    case SET -> change(request, key -> set(key, request)).message(id);
                    case DELETE -> change(request, this::delete).message(id);
                    case GET -> get(request);
                    case ADD ->
                        change(request, key -> add(key, request.getInt(280))).message(id);
                    case BEGIN_ITERATION ->
                        CmapCodec.key(request)
                                .map(prefix -> iterations.open(id, new Iteration(prefix)))
                                .orElseGet(() -> Status.NAME_TOO_LONG.message(id, 32));
                    case NEXT -> next(iterations.get(request.getLong(16)));
                    case END_ITERATION ->
                        (iterations.remove(request.getLong(16)) == null ? Status.BAD_HANDLE : Status.OK).message(id);
                    case TRACK -> track(request);
                    case STOP_TRACKING -> stopTracking(trackers.remove(request.getLong(16)));
                    default -> choose(request.getInt(16)).message(10);
                });
    }

    private NavigableMap<String, CmapValue> snapshot() {
        try {
            return statistics ? map.statistics() : keys.current();
        } catch (KeyRefusedException _) {
            return Collections.emptyNavigableMap(); // the ring is stopping
        }
    }

    private Status change(ByteBuffer request, Change change) throws InterruptedException {
        var key = CmapCodec.key(request);
        try {
            return key.isEmpty() ? Status.NAME_TOO_LONG : change.apply(key.get());
        } catch (KeyRefusedException e) {
            if (!e.reason().isEmpty()) {
                client.warn("refused to change " + Excerpt.of(key.orElse(""), 80) + ": " + e.reason());
            }
            return Status.valueOf(e.code().substring("CS_ERR_".length()));
        }
    }

    private Status set(String key, ByteBuffer request) throws KeyRefusedException, InterruptedException {
        long length = request.getLong(280);
        if (length < 0 || length > Math.min(request.limit() - 296, CmapCodec.MAX_VALUE_BYTES)) {
            return Status.INVALID_PARAM;
        }
        if (statistics) {
            if (!key.startsWith(CLEAR)) {
                return Status.ACCESS;
            }
            map.clearStatistics(key.substring(CLEAR.length()));
            return Status.OK;
        }
        if (key.startsWith(Admission.CONFIGURED)) {
            return Status.ACCESS;
        }
        var value = CmapCodec.decode(request.get(288), request.slice(296, (int) length));
        if (value.isEmpty()) {
            return Status.INVALID_PARAM;
        }
        map.set(key, value.get());
        return Status.OK;
    }

    private Status delete(String key) throws KeyRefusedException, InterruptedException {
        if (statistics || (keys.current().containsKey(key) && key.startsWith(Admission.CONFIGURED))) {
            return Status.ACCESS;
        }
        map.delete(key);
        return Status.OK;
    }

    /** Only keys that programs have added can be counted up, because any other change may take seconds. */
    private Status add(String key, int step) throws KeyRefusedException, InterruptedException {
        synchronized (keys) {
            var value = statistics ? null : map.added().get(key);
            if (value == null) {
                return snapshot().containsKey(key) ? Status.ACCESS : Status.NOT_EXIST;
            }
            if (!CmapCodec.isInteger(value)) {
                return Status.INVALID_PARAM;
            }
            map.set(key, CmapCodec.plus(value, step));
            return Status.OK;
        }
    }

    private ByteBuffer get(ByteBuffer request) {
        var value = CmapCodec.key(request).map(snapshot()::get).map(CmapCodec::encode);
        if (value.isEmpty()) {
            return Status.NOT_EXIST.message(GET, 40);
        }
        long room = request.getLong(280);
        int length = value.get().length();
        if (room != 0 && (Long.compareUnsigned(room, length) < 0 || length > Messages.MAX_BYTES - 40)) {
            return Status.INVALID_PARAM.message(GET, 40);
        }
        var reply = Status.OK
                .message(GET, 40 + (room == 0 ? 0 : length))
                .putLong(length)
                .put(value.get().type());
        return room == 0 ? reply : value.get().putInto(reply, 40);
    }

    private ByteBuffer next(@Nullable Iteration iteration) {
        if (iteration == null) {
            return Status.BAD_HANDLE.message(NEXT, 304);
        }
        var entry = iteration.last == null
                ? snapshot().ceilingEntry(iteration.prefix)
                : snapshot().higherEntry(iteration.last);
        if (entry == null || !entry.getKey().startsWith(iteration.prefix)) {
            return Status.NO_SECTIONS.message(NEXT, 304);
        }
        iteration.last = entry.getKey();
        var value = CmapCodec.encode(entry.getValue());
        return CmapCodec.putKey(Status.OK.message(NEXT, 304), 24, entry.getKey())
                .putLong(288, value.length())
                .put(296, value.type());
    }

    private ByteBuffer track(ByteBuffer request) {
        var key = CmapCodec.key(request);
        int mask = request.getInt(280);
        if (statistics || key.isEmpty() || (mask & ~CmapTracker.ALL_BITS) != 0) {
            return (statistics ? Status.NOT_SUPPORTED : Status.INVALID_PARAM).message(TRACK, 32);
        }
        var tracker = new CmapTracker(client, key.get(), mask, request.getLong(288));
        var reply = trackers.open(TRACK, tracker);
        if (trackers.all().contains(tracker)) {
            keys.add(tracker);
        }
        return reply;
    }

    private ByteBuffer stopTracking(@Nullable CmapTracker tracker) {
        if (tracker == null) {
            return Status.BAD_HANDLE.message(STOP_TRACKING, 32);
        }
        keys.remove(tracker);
        return Status.OK.message(STOP_TRACKING, 32).putLong(tracker.cookie());
    }

    private Status choose(int number) {
        if (!iterations.all().isEmpty() || !trackers.all().isEmpty()) {
            return Status.BUSY;
        }
        if (number != 0 && number != 1) {
            return Status.NOT_EXIST;
        }
        statistics = number == 1;
        return Status.OK;
    }

    @Override
    public void close() {
        trackers.all().forEach(keys::remove);
    }
}

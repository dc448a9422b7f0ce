package org.quorate.quorum.disk.vote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.input.Excerpt;
import org.quorate.quorum.disk.lease.Stamp;
import org.quorate.spi.command.Table;
import org.quorate.support.group.GroupClient;

/**
 * Reports each completed write, or the reason why there is none, to the other members. A node that does not find an
 * announced write on its disk has a different disk.
 */
final class Announcements extends GroupClient {
    private static final String GROUP = "quorate_qdisk";
    private static final byte WRITTEN = 1;
    private static final byte PROBLEM = 2;
    private static final int MAX_PROBLEM_CHARS = 400;

    private final Map<Integer, Stamp> stamps = new ConcurrentHashMap<>();
    private final Map<Integer, String> problems = new ConcurrentHashMap<>();

    Announcements(ProcessGroups groups) {
        super(groups, GROUP);
    }

    void written(Stamp stamp) {
        send(ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(WRITTEN)
                .putLong(stamp.incarnation())
                .putLong(stamp.sequence()));
    }

    void failed(String problem) {
        var text = Excerpt.of(problem, MAX_PROBLEM_CHARS).getBytes(UTF_8);
        send(ByteBuffer.allocate(1 + text.length).put(PROBLEM).put(text));
    }

    /** Never waits for the ring: the next round sends a newer message. */
    private void send(ByteBuffer message) {
        join();
        trySend(Duration.ZERO, message.flip());
    }

    /** Returns each node's last write that was announced since the previous call. */
    Map<Integer, Stamp> take() {
        var taken = new HashMap<>(stamps);
        taken.forEach(stamps::remove);
        return taken;
    }

    /** Returns why members cannot use the disk. */
    Map<Integer, String> problems() {
        return Map.copyOf(problems);
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        byte type = message.hasRemaining() ? message.get() : 0;
        if (type == WRITTEN && message.remaining() >= 2 * Long.BYTES) {
            stamps.put(sender.nodeId(), new Stamp(message.getLong(), message.getLong()));
            problems.remove(sender.nodeId());
        } else if (type == PROBLEM) {
            stamps.remove(sender.nodeId()); // the disk may have been formatted since that write
            problems.put(
                    sender.nodeId(),
                    Table.printable(Excerpt.of(UTF_8.decode(message).toString(), MAX_PROBLEM_CHARS)));
        }
    }

    @Override
    protected void membersChanged(List<Integer> joined, List<Integer> left) {
        left.forEach(problems::remove);
    }
}

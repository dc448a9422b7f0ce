package org.quorate.quorum.disk.vote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupException;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;
import org.quorate.input.Excerpt;
import org.quorate.quorum.disk.lease.Stamp;
import org.quorate.spi.command.Table;

/**
 * Reports each completed write, or the reason why there is none, to the other members. A node that does not find an
 * announced write on its disk has a different disk.
 */
final class Announcements implements GroupListener, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Announcements.class.getName());
    private static final String GROUP = "quorate_qdisk";
    private static final byte WRITTEN = 1;
    private static final byte PROBLEM = 2;
    private static final int MAX_PROBLEM_CHARS = 400;

    private final ProcessGroups groups;
    private final Map<Integer, Stamp> stamps = new ConcurrentHashMap<>();
    private final Map<Integer, String> problems = new ConcurrentHashMap<>();
    private volatile @Nullable ProcessGroup group;
    private boolean closed;

    Announcements(ProcessGroups groups) {
        this.groups = groups;
    }

    void written(Stamp stamp) throws InterruptedException {
        send(ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(WRITTEN)
                .putLong(stamp.incarnation())
                .putLong(stamp.sequence()));
    }

    void failed(String problem) throws InterruptedException {
        var text = Excerpt.of(problem, MAX_PROBLEM_CHARS).getBytes(UTF_8);
        send(ByteBuffer.allocate(1 + text.length).put(PROBLEM).put(text));
    }

    /** Never waits for the ring: the next round sends a newer message. */
    private void send(ByteBuffer message) throws InterruptedException {
        try {
            var joined = joined();
            if (joined != null) {
                joined.send(Duration.ZERO, message.flip());
            }
        } catch (GroupException | IllegalArgumentException | IllegalStateException e) {
            LOG.log(Level.DEBUG, "quorum disk: announcement not sent: {0}", e.getMessage());
        }
    }

    private synchronized @Nullable ProcessGroup joined() {
        if (group == null && !closed) {
            group = groups.join(GROUP, this);
        }
        return group;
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
    public void membershipChanged(MembershipChange change) {
        change.left().forEach(left -> problems.remove(left.member().nodeId()));
    }

    @Override
    public void expelled(String reason) {
        group = null;
    }

    @Override
    public synchronized void close() {
        closed = true;
        var joined = group;
        group = null;
        if (joined != null) {
            joined.close();
        }
    }
}

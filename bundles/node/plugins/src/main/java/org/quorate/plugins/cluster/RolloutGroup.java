package org.quorate.plugins.cluster;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.plugins.rollout.Report;
import org.quorate.support.group.GroupClient;

/** Exchanges reports and chunks in a process group. Thread safe. */
final class RolloutGroup extends GroupClient implements Transfers.Sender {
    private static final String NAME = "quorate_plugins_v1";
    private static final byte REPORT = 1;
    private static final byte REQUEST = 2;
    private static final byte CHUNK = 3;
    private static final int DIGEST_BYTES = 32;
    private static final int HEADER_BYTES = DIGEST_BYTES + Integer.BYTES;
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(1);
    private static final Logger LOG = System.getLogger(RolloutGroup.class.getName());

    /** Receives events on the group's thread. */
    interface Receiver {
        void reportsChanged();

        void requested(Transfers.ChunkId chunk, int source);

        void received(Transfers.ChunkId chunk, byte[] data);
    }

    private final Receiver receiver;
    private final Map<Integer, Report> reports = new ConcurrentHashMap<>();
    private final Map<Integer, Report> departed = new ConcurrentHashMap<>();
    private final AtomicBoolean resend = new AtomicBoolean();
    private @Nullable Report published;

    RolloutGroup(ProcessGroups groups, Receiver receiver) {
        super(groups, NAME);
        this.receiver = receiver;
    }

    /** Returns the last report of each member. */
    Map<Integer, Report> reports() {
        return new HashMap<>(reports);
    }

    /** Returns the last report of each node that has left. */
    Map<Integer, Report> departed() {
        return Map.copyOf(departed);
    }

    /** Sends this node's report if it or the membership has changed, or if the last attempt failed. Returns whether to try again. */
    synchronized boolean publish(Report report) {
        join();
        if (resend.getAndSet(false) || !report.equals(published)) {
            published = send(REPORT, ByteBuffer.allocate(0), JsonFormat.encode(report)) ? report : null;
        }
        return published == null;
    }

    @Override
    public void request(Transfers.ChunkId chunk, int source) {
        send(
                REQUEST,
                header(chunk),
                ByteBuffer.allocate(Integer.BYTES).putInt(source).array());
    }

    @Override
    public void chunk(Transfers.ChunkId chunk, byte[] data) {
        send(CHUNK, header(chunk), data);
    }

    private static ByteBuffer header(Transfers.ChunkId chunk) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .put(HexFormat.of().parseHex(chunk.sha256()))
                .putInt(chunk.index())
                .flip();
    }

    private boolean send(byte type, ByteBuffer header, byte[] body) {
        return trySend(SEND_TIMEOUT, ByteBuffer.wrap(new byte[] {type}), header, ByteBuffer.wrap(body));
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        var in = message.slice(); // big endian
        byte type = in.hasRemaining() ? in.get() : 0;
        if (type == REPORT) {
            try {
                var report = JsonFormat.report(take(in, in.remaining()));
                if (report.equals(reports.put(sender.nodeId(), report))) {
                    return; // every node repeats its report after a membership change
                }
            } catch (IllegalArgumentException e) {
                reports.remove(sender.nodeId());
                LOG.log(
                        Level.WARNING,
                        "plugin rollout: ignoring an invalid report from {0}: {1}",
                        sender,
                        e.getMessage());
            }
            receiver.reportsChanged();
        } else if ((type == REQUEST || type == CHUNK) && in.remaining() > HEADER_BYTES) {
            var chunk = new Transfers.ChunkId(HexFormat.of().formatHex(take(in, DIGEST_BYTES)), in.getInt());
            if (type == CHUNK) {
                receiver.received(chunk, take(in, in.remaining()));
            } else if (in.remaining() >= Integer.BYTES) {
                receiver.requested(chunk, in.getInt());
            }
        }
    }

    private static byte[] take(ByteBuffer in, int count) {
        var bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }

    @Override
    protected void membersChanged(List<Integer> joined, List<Integer> left) {
        var members = new HashSet<>(members());
        left.forEach(members::remove);
        departed.putAll(reports);
        reports.keySet().retainAll(members);
        departed.keySet().removeAll(members);
        resend.set(true);
        receiver.reportsChanged();
    }
}

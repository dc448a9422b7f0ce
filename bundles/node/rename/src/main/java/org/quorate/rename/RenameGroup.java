package org.quorate.rename;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.group.GroupClient;
import org.quorate.support.group.Requests;

/**
 * Passes requests to the members. Nodes before release 0.4.0 and corosync are not in the group. Thread safe.
 *
 * <pre>
 * request | step | id u64 | node u32 | OLD NEW, UTF-8 |
 * reply   | 255  | id u64 | 0 u32    | {@link Report}, UTF-8 |
 * </pre>
 */
final class RenameGroup extends GroupClient implements Members {
    private static final byte REPLY = -1;
    private static final int HEADER_BYTES = 1 + Long.BYTES + Integer.BYTES;
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The files of thousands of guests may move. The departure of a member ends the wait earlier. */
    private static final Duration APPLY_TIMEOUT = Duration.ofMinutes(10);

    private final Requests<Long, Report> requests = newRequests();
    private final int self;
    private final Executor worker;
    private final BiFunction<Step, NodeRename, Report> handler;
    private final Runnable onMembership;

    RenameGroup(
            ProcessGroups groups,
            int self,
            Executor worker,
            BiFunction<Step, NodeRename, Report> handler,
            Runnable onMembership) {
        super(groups, "quorate.rename");
        this.self = self;
        this.worker = worker;
        this.handler = handler;
        this.onMembership = onMembership;
    }

    @Override
    public Report ask(int nodeId, Step step, NodeRename names) throws InterruptedException {
        long id = ThreadLocalRandom.current().nextLong();
        var request = message(
                (byte) List.of(Step.values()).indexOf(step), id, nodeId, names.oldName() + " " + names.newName());
        try {
            return requests.call(nodeId, id, step == Step.APPLY ? APPLY_TIMEOUT : TIMEOUT, request);
        } catch (IOException | TimeoutException _) {
            return Report.of(List.of("it does not reply"));
        }
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        var in = message.slice(); // big endian
        if (in.remaining() < HEADER_BYTES) {
            return;
        }
        byte type = in.get();
        long id = in.getLong();
        int target = in.getInt();
        var text = UTF_8.decode(in).toString();
        if (type == REPLY) {
            requests.replied(sender.nodeId(), id, Report.decode(text));
        } else if (target == self && type >= 0 && type < Step.values().length && text.contains(" ")) {
            var names = text.split(" ", 2);
            worker.execute(() -> {
                var report = handler.apply(Step.values()[type], new NodeRename(names[0], names[1]));
                var _ = trySend(SEND_TIMEOUT, message(REPLY, id, 0, report.encode()));
            });
        }
    }

    @Override
    protected void membersChanged(List<Integer> joined, List<Integer> left) {
        onMembership.run();
    }

    private static ByteBuffer message(byte type, long id, int nodeId, String text) {
        var body = text.getBytes(UTF_8);
        return ByteBuffer.allocate(HEADER_BYTES + body.length)
                .put(type)
                .putLong(id)
                .putInt(nodeId)
                .put(body)
                .flip();
    }
}

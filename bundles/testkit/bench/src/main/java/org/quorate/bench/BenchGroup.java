package org.quorate.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupException;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;

/**
 * This node's membership in the process group of one run. The first byte of a message marks it as load or as a
 * member's end marker. The run ends when all remaining members have sent their markers; total order makes that the
 * same point on every node. Only the delivery thread writes the counters.
 */
final class BenchGroup implements GroupListener, AutoCloseable {
    /** The first byte is the message type. */
    static final int MIN_SIZE_BYTES = 1;

    private static final byte LOAD = 1;
    private static final byte END_MARKER = 2;
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(30);

    private final int wanted;
    private final Runnable whenOwn;
    private final ProcessGroup group;
    private final CountDownLatch complete = new CountDownLatch(1);
    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicLong messages = new AtomicLong();
    private final AtomicLong own = new AtomicLong();
    private final Set<GroupMember> finished = new HashSet<>();

    /** Null until the join returns. Only messages of other members can arrive before then. */
    private volatile @Nullable GroupMember self;

    private volatile List<GroupMember> present = List.of();
    private volatile String expelled = "";

    /**
     * Joins the group.
     *
     * @param wanted the number of participants
     * @param whenOwn called on the delivery thread for each message that this node sent
     */
    BenchGroup(ProcessGroups groups, String name, int wanted, Runnable whenOwn) {
        this.wanted = wanted;
        this.whenOwn = whenOwn;
        this.group = groups.join(name, this);
        this.self = group.self();
    }

    int node() {
        return group.self().nodeId();
    }

    /** Returns a reusable load message of the given size. */
    ByteBuffer load(int sizeBytes) throws BenchException {
        if (sizeBytes < MIN_SIZE_BYTES || sizeBytes > group.maxMessageBytes()) {
            throw new BenchException(
                    "SIZE: found " + sizeBytes + ", must be " + MIN_SIZE_BYTES + " to " + group.maxMessageBytes());
        }
        return ByteBuffer.allocate(sizeBytes).put(0, LOAD).asReadOnlyBuffer();
    }

    void awaitComplete() throws BenchException, InterruptedException {
        if (!complete.await(JOIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new BenchException("group " + group.name() + " has " + present.size() + " of " + wanted
                    + " members after " + JOIN_TIMEOUT.toSeconds() + " s; run the command on each node");
        }
    }

    /** Returns false if flow control blocked the message until the deadline. */
    boolean send(ByteBuffer message, Duration deadline) throws BenchException, InterruptedException {
        checkNotExpelled();
        try {
            group.send(deadline, message.duplicate());
            return true;
        } catch (GroupException e) {
            if (e.reason() == GroupException.Cause.BUSY) {
                return false;
            }
            throw new BenchException(String.valueOf(e.getMessage()));
        }
    }

    /** Sends the end marker and waits for those of the other members. */
    void end(Duration timeout) throws BenchException, InterruptedException {
        if (!send(ByteBuffer.wrap(new byte[] {END_MARKER}), SEND_TIMEOUT)
                || !over.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new BenchException("group " + group.name() + ": not all members finished within "
                    + timeout.toSeconds() + " s; check 'quorate ring status'");
        }
        checkNotExpelled();
    }

    private void checkNotExpelled() throws BenchException {
        if (!expelled.isEmpty()) {
            throw new BenchException("expelled from group " + group.name() + ": " + expelled);
        }
    }

    long messages() {
        return messages.get();
    }

    long own() {
        return own.get();
    }

    @Override
    public void close() {
        group.close();
    }

    // ---- on the delivery thread

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        if (message.get(message.position()) == END_MARKER) {
            finished.add(sender);
            endIfAllFinished();
            return;
        }
        messages.setRelease(messages.getPlain() + 1);
        if (sender.equals(self)) {
            own.setRelease(own.getPlain() + 1);
            whenOwn.run();
        }
    }

    @Override
    public void membershipChanged(MembershipChange change) {
        present = new ArrayList<>(change.members());
        if (present.size() >= wanted) {
            complete.countDown();
        }
        endIfAllFinished(); // A failed member sends no end marker.
    }

    private void endIfAllFinished() {
        if (complete.getCount() == 0 && finished.containsAll(present)) {
            over.countDown();
        }
    }

    @Override
    public void expelled(String reason) {
        expelled = reason;
        complete.countDown();
        over.countDown();
    }
}

package org.quorate.support.group;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupException;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;

/**
 * Keeps a bundle in a process group: joins again one second after an expulsion or a failed join. Adds nothing to the messages. Thread safe.
 *
 * <p>This is a base class because an engine attributes a group to the bundle of its listener's class.
 */
public abstract class GroupClient implements GroupListener, AutoCloseable {
    private final System.Logger log = System.getLogger(getClass().getName());
    private final ProcessGroups groups;
    private final String name;
    private final Executor retries;
    private final List<Requests<?, ?>> requests = new CopyOnWriteArrayList<>();
    private volatile List<Integer> members = List.of();

    /** Guards the fields below. Never held while waiting for the ring or the delivery thread. */
    private final Object lock = new Object();

    private @Nullable ProcessGroup group;
    private boolean wanted;
    private boolean closed;
    private boolean warned;

    /** Creates a client that is outside the group until {@link #join} is called. */
    protected GroupClient(ProcessGroups groups, String name) {
        this(groups, name, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
    }

    GroupClient(ProcessGroups groups, String name, Executor retries) {
        this.groups = groups;
        this.name = name;
        this.retries = retries;
    }

    /** Asks to join, and returns at once. Does nothing if the client has already asked, or is closed. */
    public final void join() {
        synchronized (lock) {
            if (!wanted && !closed) {
                wanted = true;
                enter();
            }
        }
    }

    private void enter() {
        try {
            group = groups.join(name, this);
        } catch (IllegalArgumentException | IllegalStateException e) {
            retries.execute(() -> retry(String.valueOf(e.getMessage())));
        }
    }

    private void retry(String reason) {
        synchronized (lock) {
            if (wanted && group == null) {
                log.log(warned ? Level.DEBUG : Level.WARNING, "not in group {0}: {1}; joining again", name, reason);
                warned = true;
                enter();
            }
        }
    }

    /** Returns whether the client is in the group or is trying to join it. */
    public final boolean isActive() {
        synchronized (lock) {
            return wanted;
        }
    }

    /** Leaves the group until the next {@link #join}, and fails the open requests. Waits for a running callback. */
    public final void leave() {
        synchronized (lock) {
            wanted = false;
        }
        release();
    }

    /** Leaves the group permanently. */
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
        }
        leave();
    }

    private void release() {
        ProcessGroup left;
        synchronized (lock) {
            left = group;
            group = null;
        }
        if (left != null) {
            left.close();
        }
        setMembers(List.of());
    }

    /** Returns the node ids of the members in ascending order; empty while this node is not one of them. */
    public final List<Integer> members() {
        return members;
    }

    /** Returns the current membership, for immediate use: an expulsion replaces it. */
    protected final ProcessGroup group() throws GroupException {
        synchronized (lock) {
            if (group == null) {
                throw new GroupException(GroupException.Cause.LEFT, "group " + name + ": this node is not a member");
            }
            return group;
        }
    }

    /** Sends a message whose loss the caller tolerates, and returns whether the ring has accepted it within the timeout. */
    protected final boolean trySend(Duration timeout, ByteBuffer... parts) {
        try {
            group().send(timeout, parts);
            return true;
        } catch (GroupException e) {
            log.log(e.reason() == GroupException.Cause.TOO_LARGE ? Level.WARNING : Level.DEBUG, e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Creates a table of requests that follows the membership of this group. */
    protected final <K, R> Requests<K, R> newRequests() {
        var table = new Requests<K, R>(this);
        requests.add(table);
        return table;
    }

    @Override
    public final void membershipChanged(MembershipChange change) {
        synchronized (lock) {
            warned = false;
        }
        setMembers(change.members().stream().map(GroupMember::nodeId).distinct().toList());
        membersChanged(nodeIds(change.joined()), nodeIds(change.left()));
    }

    @Override
    public final void expelled(String reason) {
        var before = members;
        release();
        try {
            lost(before, reason);
        } finally {
            retries.execute(() -> retry(reason));
        }
    }

    /** Reports a change of {@link #members}, on the delivery thread. A node whose process was replaced can be in both lists. */
    protected void membersChanged(List<Integer> joined, List<Integer> left) {}

    /** Reports an expulsion, on the delivery thread; by default as the departure of all members. */
    protected void lost(List<Integer> before, String reason) {
        membersChanged(List.of(), before);
    }

    private void setMembers(List<Integer> present) {
        members = present;
        requests.forEach(Requests::failAbsent);
    }

    private static List<Integer> nodeIds(List<MembershipChange.Change> changes) {
        return changes.stream().map(change -> change.member().nodeId()).toList();
    }
}

package org.quorate.group.host;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.quorate.group.GroupException;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.group.Urgency;
import org.quorate.group.guard.ListenerGuard;
import org.quorate.threads.Supervised;
import org.quorate.totem.Sequel;
import org.quorate.totem.cpg.Cpg;
import org.quorate.totem.cpg.CpgListener;
import org.quorate.totem.cpg.CpgProcess;
import org.quorate.totem.cpg.CpgReason;

/**
 * A local process in a group. It sends through the ring host and calls its listener on a delivery thread of its own. While that thread
 * is idle, the ring thread offers messages to a built-in listener directly. A plugin is never called on the ring thread.
 */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class LocalProcess implements ProcessGroup, CpgListener, PendingWakeups.Target {
    /** A listener that is further behind than a quarter of the heap is expelled: memory is for those who keep up. */
    private static final long MAX_BEHIND_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** What a message that waits for its listener needs beside its bytes. */
    private static final int OVERHEAD_BYTES = 200;

    /** What each process needs that a change of the membership names. */
    private static final int NAMED_BYTES = 40;

    /** Next to the ring thread, and before the compilers: while a service exchanges its state, the whole cluster waits for this thread. */
    private static final int PRIORITY = Thread.MAX_PRIORITY - 1;

    /** With its headers, such a message fits in one packet on any network. */
    private static final int MAX_UNICAST_BYTES = 128;

    private static final MembershipChange.Reason[] REASONS = reasons();

    private final RingHost host;
    private final String name;
    private final String wireName;
    private final GroupMember self;
    private final GroupListener listener;
    private final ListenerGuard guard;
    private final Runnable whenOut;
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final AtomicLong behindBytes = new AtomicLong();
    private final AtomicBoolean out = new AtomicBoolean();

    /** Of who calls the listener. The ring thread never waits for it. */
    private final ReentrantLock calling = new ReentrantLock();

    private final Thread thread;
    private volatile boolean parked;
    private boolean expelled;

    /** Of the message that was delivered last, for who calls the listener. */
    private long place;

    private sealed interface Event {
        /** What is kept for it while it waits. */
        int bytes();

        record Delivered(CpgProcess sender, ByteBuffer message, long place) implements Event {
            @Override
            public int bytes() {
                return OVERHEAD_BYTES + message.capacity();
            }
        }

        record Changed(List<CpgProcess> members, List<CpgListener.Change> left, List<CpgListener.Change> joined)
                implements Event {
            @Override
            public int bytes() {
                return OVERHEAD_BYTES + NAMED_BYTES * (members.size() + left.size() + joined.size());
            }
        }

        /**
         * All have what somebody here wanted them to have.
         *
         * @param prompt whether that was a message that the listener took
         */
        record Held(Runnable task, boolean prompt) implements Event {
            @Override
            public int bytes() {
                return OVERHEAD_BYTES;
            }
        }

        record Expelled(String reason) implements Event {
            @Override
            public int bytes() {
                return OVERHEAD_BYTES;
            }
        }
    }

    LocalProcess(RingHost host, String name, GroupMember self, GroupListener listener, Runnable whenOut) {
        this.host = host;
        this.name = name;
        this.wireName = wireName(name);
        this.self = self;
        this.listener = listener;
        this.guard = new ListenerGuard(name, listener);
        this.whenOut = whenOut;
        this.thread = Thread.ofPlatform()
                .name("quorate-group-" + name.strip())
                .priority(PRIORITY)
                .daemon()
                .unstarted(Supervised.vital(this::run));
    }

    /** One character a byte, as the core keeps names. */
    static String wireName(String name) {
        return new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    void start() {
        thread.start();
    }

    @Override
    public String name() {
        return name;
    }

    String wireName() {
        return wireName;
    }

    @Override
    public GroupMember self() {
        return self;
    }

    @Override
    public int maxMessageBytes() {
        return Cpg.MAX_MESSAGE_BYTES;
    }

    @Override
    public void send(Duration deadline, ByteBuffer... parts) throws GroupException, InterruptedException {
        send(Urgency.USUAL, deadline, parts);
    }

    @Override
    public void send(Urgency urgency, Duration deadline, ByteBuffer... parts)
            throws GroupException, InterruptedException {
        long length = length(parts);
        if (length > maxMessageBytes()) {
            throw new GroupException(
                    GroupException.Cause.TOO_LARGE,
                    "group " + name.strip() + ": message of " + length + " bytes; at most " + maxMessageBytes());
        }
        if (out.get()) {
            throw new GroupException(GroupException.Cause.LEFT, "group " + name.strip() + ": this process has left");
        }
        var pieces = Cpg.encode(self.nodeId(), wireName, self.pid(), parts);
        if (!host.submit(new Outgoing.Message(pieces, sequel(urgency)), deadline)) {
            throw new GroupException(
                    GroupException.Cause.BUSY,
                    "group " + name.strip() + ": send queue still full after " + deadline.toMillis()
                            + " ms; the ring is " + host.phase());
        }
    }

    /** Unicasts have no flow control, so a plugin's messages always go through the ring. */
    @Override
    public void sendUnordered(Collection<GroupMember> receivers, Duration deadline, ByteBuffer... parts)
            throws GroupException, InterruptedException {
        if (guard.isPlugin() || out.get() || length(parts) > MAX_UNICAST_BYTES) {
            send(deadline, parts);
        } else {
            host.sendUnordered(
                    receivers.stream().map(GroupMember::nodeId).toList(),
                    Cpg.encode(self.nodeId(), wireName, self.pid(), parts).getFirst());
        }
    }

    @Override
    public void stateTransferred() {
        if (!guard.isPlugin()) {
            host.stateTransferred();
        }
    }

    private static long length(ByteBuffer... parts) {
        long length = 0;
        for (var part : parts) {
            length += part.remaining();
        }
        return length;
    }

    private static Sequel sequel(Urgency urgency) {
        return switch (urgency) {
            case LATER -> Sequel.MESSAGE;
            case USUAL -> Sequel.ANY;
            case AWAITED -> Sequel.ANSWER;
        };
    }

    @Override
    public void whenSent(Runnable task) {
        if (guard.isPlugin()) {
            task.run();
        } else {
            host.whenSent(task);
        }
    }

    @Override
    public boolean tracksReceipt() {
        return true;
    }

    @Override
    public void whenHeldByAll(Runnable task) {
        assert calling.isHeldByCurrentThread() : "only a callback of this group can query what was delivered";
        boolean taken = Thread.currentThread() != thread;
        host.awaitHolders(place, () -> {
            if (calling.isHeldByCurrentThread()) {
                task.run();
            } else if (!out.get()) {
                add(new Event.Held(task, taken));
            }
        });
    }

    @Override
    public void close() {
        if (!out.compareAndSet(false, true)) {
            return;
        }
        host.leave(this);
        whenOut.run();
        LockSupport.unpark(thread);
        guard.awaitExit(thread);
        if (guard.isPlugin()) {
            events.clear(); // a blocked call would keep them forever
        }
    }

    // ---- on the ring thread

    @Override
    public void delivered(CpgProcess sender, ByteBuffer message) {
        addInTime(new Event.Delivered(sender, message, host.place()));
    }

    @Override
    public void changed(List<CpgProcess> members, List<CpgListener.Change> left, List<CpgListener.Change> joined) {
        addInTime(new Event.Changed(members, left, joined));
    }

    private void addInTime(Event event) {
        if (expelled) {
            return; // it has not heard yet that it is out
        }
        if (behindBytes.get() + event.bytes() > MAX_BEHIND_BYTES) {
            var reason = "its listener is more than " + (MAX_BEHIND_BYTES >> 20) + " MiB behind";
            guard.fellBehind(reason);
            if (guard.isPlugin()) {
                events.clear(); // a blocked call would keep them forever
            }
            expel(reason);
        } else {
            add(event);
        }
    }

    void expel(String reason) {
        if (!out.get() && !expelled) {
            expelled = true;
            host.forget(this); // first, because the listener may join again at once
            add(new Event.Expelled(reason));
        }
    }

    private void add(Event event) {
        behindBytes.addAndGet(event.bytes());
        events.add(event);
        host.signalLater(this);
    }

    /** Offers the queued events to the listener, and wakes the delivery thread for those that remain. */
    @Override
    public void signal() {
        if ((guard.isPlugin() || !offerQueued()) && parked) {
            LockSupport.unpark(thread);
        }
    }

    /** Returns whether the queue is now empty. */
    private boolean offerQueued() {
        if (calling.isHeldByCurrentThread() || !calling.tryLock()) {
            return false; // who is at it looks once more, or the delivery thread does
        }
        try {
            var event = events.peek();
            while (event != null && !out.get() && offer(event)) {
                behindBytes.addAndGet(-event.bytes());
                events.remove();
                event = events.peek();
            }
            return event == null;
        } finally {
            calling.unlock();
        }
    }

    private boolean offer(Event event) {
        try {
            return switch (event) {
                case Event.Delivered(var sender, var message, long at) -> {
                    place = at;
                    yield listener.take(member(sender), readable(message));
                }
                case Event.Held(var task, boolean prompt) -> {
                    if (prompt) {
                        task.run();
                    }
                    yield prompt;
                }
                case Event.Changed _, Event.Expelled _ -> false;
            };
        } catch (RuntimeException | Error e) {
            guard.failed(e);
            return true;
        }
    }

    // ---- on the delivery thread

    private void run() {
        while (!out.get()) {
            handleAll();
            parked = true;
            if (events.isEmpty() && !out.get()) {
                LockSupport.park(this);
            }
            parked = false;
        }
        guard.close();
    }

    private void handleAll() {
        calling.lock();
        try {
            for (var event = events.poll(); event != null; event = out.get() ? null : events.poll()) {
                handle(event);
            }
        } finally {
            calling.unlock();
        }
    }

    private void handle(Event event) {
        behindBytes.addAndGet(-event.bytes());
        switch (event) {
            case Event.Delivered(var sender, var message, long at) -> {
                place = at;
                guard.call("GroupListener.delivered", () -> listener.delivered(member(sender), readable(message)));
            }
            case Event.Held(var task, boolean _) -> guard.call("the task of ProcessGroup.whenHeldByAll", task);
            case Event.Changed(var members, var left, var joined) -> {
                var change = change(members, left, joined);
                guard.call("GroupListener.membershipChanged", () -> listener.membershipChanged(change));
            }
            case Event.Expelled(var reason) -> {
                out.set(true);
                whenOut.run();
                guard.call("GroupListener.expelled", () -> listener.expelled(reason));
            }
        }
    }

    private static ByteBuffer readable(ByteBuffer message) {
        return message.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    static MembershipChange change(
            List<CpgProcess> members, List<CpgListener.Change> left, List<CpgListener.Change> joined) {
        return new MembershipChange(
                members.stream().map(LocalProcess::member).toList(), changes(left), changes(joined));
    }

    static GroupMember member(CpgProcess process) {
        return new GroupMember(process.node(), process.pid());
    }

    private static List<MembershipChange.Change> changes(List<CpgListener.Change> changes) {
        return changes.stream()
                .map(change -> new MembershipChange.Change(
                        member(change.process()), REASONS[change.reason().ordinal()]))
                .toList();
    }

    private static MembershipChange.Reason[] reasons() {
        var reasons = new MembershipChange.Reason[CpgReason.values().length];
        for (var reason : CpgReason.values()) {
            reasons[reason.ordinal()] = MembershipChange.Reason.valueOf(reason.name());
        }
        return reasons;
    }
}

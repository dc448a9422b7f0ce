package org.quorate.clusterfs.service;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.quorate.group.GroupException;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;

/**
 * One group in memory. Each member has a delivery thread; the order is that of a lock. Who sends is the ring: what listeners take at
 * once, they take on that thread.
 */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class FakeGroups {
    private final List<Member> members = new ArrayList<>();
    private final List<Runnable> unconfirmed = new ArrayList<>();

    /** Each message, in order. */
    final Queue<ByteBuffer> sent = new ConcurrentLinkedQueue<>();

    /** Receives each message before the members do. */
    volatile Consumer<ByteBuffer> beforeDelivery = _ -> {};

    private boolean full;
    private boolean slow;

    /** The service of one node. */
    ProcessGroups on(int nodeId) {
        return (name, listener) -> join(nodeId, name, listener);
    }

    private synchronized ProcessGroup join(int nodeId, String name, GroupListener listener) {
        if (members.stream().anyMatch(member -> member.self.nodeId() == nodeId)) {
            throw new IllegalArgumentException("joined already");
        }
        var member = new Member(new GroupMember(nodeId, 4711), name, listener);
        members.add(member);
        members.sort((a, b) -> a.self.compareTo(b.self));
        member.thread.start();
        announce(List.of(), List.of(member.self));
        return member;
    }

    private synchronized void leave(Member member) {
        if (members.remove(member)) {
            announce(List.of(member.self), List.of());
        }
    }

    private void announce(List<GroupMember> left, List<GroupMember> joined) {
        var all = members.stream().map(member -> member.self).toList();
        var change = new MembershipChange(
                all,
                left.stream()
                        .map(member -> new MembershipChange.Change(member, MembershipChange.Reason.LEAVE))
                        .toList(),
                joined.stream()
                        .map(member -> new MembershipChange.Change(member, MembershipChange.Reason.JOIN))
                        .toList());
        members.forEach(member -> member.add(() -> member.listener.membershipChanged(change)));
    }

    /** Until it is no longer full, who sends waits. */
    synchronized void full(boolean value) {
        full = value;
        notifyAll();
    }

    /** A node hears nothing until it may go on. */
    synchronized void hold(int nodeId, CountDownLatch goOn) {
        members.stream()
                .filter(member -> member.self.nodeId() == nodeId)
                .forEach(member -> member.add(() -> {
                    try {
                        goOn.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }));
    }

    /** Until it is no longer slow, nobody hears that all have a message. */
    synchronized void slow(boolean value) {
        slow = value;
        if (!slow) {
            unconfirmed.forEach(Runnable::run);
            unconfirmed.clear();
        }
    }

    private synchronized void whenHeldByAll(Member member, Runnable task) {
        if (slow) {
            unconfirmed.add(() -> member.add(task));
        } else {
            task.run();
        }
    }

    /** The provider throws a node out. */
    synchronized void expel(int nodeId) {
        for (var member : List.copyOf(members)) {
            if (member.self.nodeId() == nodeId) {
                members.remove(member);
                announce(List.of(member.self), List.of());
                member.add(() -> member.listener.expelled("too slow"));
            }
        }
    }

    /** Waits until all have heard all. */
    void awaitIdle() {
        while (!isIdle()) {
            Thread.onSpinWait();
        }
    }

    private synchronized boolean isIdle() {
        return members.stream().allMatch(Member::isIdle);
    }

    synchronized int size() {
        return members.size();
    }

    private synchronized void multicast(GroupMember sender, ByteBuffer message, Duration deadline)
            throws GroupException, InterruptedException {
        long end = System.nanoTime() + deadline.toNanos();
        while (full) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw new GroupException(GroupException.Cause.BUSY, "full");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        sent.add(message.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN));
        beforeDelivery.accept(message.asReadOnlyBuffer());
        for (var member : members) {
            var copy = message.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
            if (!member.isIdle() || !member.listener.take(sender, copy)) {
                member.add(() -> member.listener.delivered(sender, copy));
            }
        }
    }

    private final class Member implements ProcessGroup {
        final GroupMember self;
        final String name;
        final GroupListener listener;
        final LinkedBlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
        final AtomicInteger unfinished = new AtomicInteger();
        final Thread thread;
        volatile boolean out;

        Member(GroupMember self, String name, GroupListener listener) {
            this.self = self;
            this.name = name;
            this.listener = listener;
            this.thread =
                    Thread.ofPlatform().daemon().name("fake-delivery-" + self).unstarted(this::run);
        }

        void add(Runnable event) {
            unfinished.incrementAndGet();
            queue.add(event);
        }

        boolean isIdle() {
            return unfinished.get() == 0;
        }

        private void run() {
            try {
                while (!out) {
                    queue.take().run();
                    unfinished.decrementAndGet();
                }
            } catch (InterruptedException e) {
                // closed
            }
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public GroupMember self() {
            return self;
        }

        @Override
        public void send(Duration deadline, ByteBuffer... parts) throws GroupException, InterruptedException {
            if (out) {
                throw new GroupException(GroupException.Cause.LEFT, "left");
            }
            int size = 0;
            for (var part : parts) {
                size += part.remaining();
            }
            var message = ByteBuffer.allocate(size);
            for (var part : parts) {
                message.put(part);
            }
            multicast(self, message.flip(), deadline);
        }

        @Override
        public void whenHeldByAll(Runnable task) {
            FakeGroups.this.whenHeldByAll(this, task);
        }

        @Override
        public int maxMessageBytes() {
            return 64 << 20;
        }

        @Override
        public void close() {
            out = true;
            leave(this);
            add(() -> {});
            if (Thread.currentThread() != thread) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}

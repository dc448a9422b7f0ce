package org.quorate.group.host;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;

/** Writes down what a process hears, and lets a test wait for it. */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class Recorder implements GroupListener {
    private final List<String> messages = new ArrayList<>();
    private List<GroupMember> members = List.of();
    private String expelled = "";
    private @Nullable LocalProcess asked;
    private int held;
    private Predicate<String> taken = message -> false;
    private final Set<String> takenOn = new HashSet<>();

    /** From now on it takes these messages at once. */
    synchronized void take(Predicate<String> which) {
        taken = which;
    }

    /** Who has called it for what it took. */
    synchronized Set<String> takenOn() {
        return Set.copyOf(takenOn);
    }

    @Override
    public synchronized boolean take(GroupMember sender, ByteBuffer message) {
        boolean takes =
                taken.test(StandardCharsets.UTF_8.decode(message.duplicate()).toString());
        if (takes) {
            takenOn.add(Thread.currentThread().getName());
            delivered(sender, message);
        }
        return takes;
    }

    @Override
    public synchronized void delivered(GroupMember sender, ByteBuffer message) {
        messages.add(sender.nodeId() + ":" + StandardCharsets.UTF_8.decode(message));
        if (asked != null) {
            asked.whenHeldByAll(this::held);
        }
        notifyAll();
    }

    private synchronized void held() {
        held++;
        notifyAll();
    }

    /** From now on it asks of each message when all have it. */
    synchronized void ask(LocalProcess process) {
        asked = process;
    }

    /** Of how many messages it was told that all have them. */
    synchronized int heldByAll() {
        return held;
    }

    void awaitHeldByAll(int count) throws InterruptedException {
        await(() -> held >= count, count + " messages that all have");
    }

    @Override
    public synchronized void membershipChanged(MembershipChange change) {
        members = change.members();
        notifyAll();
    }

    @Override
    public synchronized void expelled(String reason) {
        expelled = reason;
        notifyAll();
    }

    synchronized List<String> messages() {
        return List.copyOf(messages);
    }

    synchronized String expelled() {
        return expelled;
    }

    void awaitMembers(int count) throws InterruptedException {
        await(() -> members.size() == count, count + " members");
    }

    void awaitMessage(String text) throws InterruptedException {
        await(() -> messages.reversed().stream().anyMatch(message -> message.endsWith(":" + text)), text);
    }

    void awaitMessages(int count) throws InterruptedException {
        await(() -> messages.size() >= count, count + " messages");
    }

    synchronized void await(BooleanSupplier condition, String what) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                throw new AssertionError(
                        "waited for " + what + "; members " + members + ", " + messages.size() + " messages");
            }
            wait(left);
        }
    }
}

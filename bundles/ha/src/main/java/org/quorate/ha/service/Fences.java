package org.quorate.ha.service;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePath.Power;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.ha.service.Documents.NodeDocument;
import org.quorate.tree.TreeException;

/** Nodes that this one fences, or that do it themselves. What came of it is in the tree for all, as each proof is. */
final class Fences {
    private static final String USER = "root@pam";

    /** A device that does not answer by then does not hold up the others. */
    private static final long LOOK_SECONDS = 5;

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Fencing fencing;
    private final HaFiles files;
    private final Rings rings;
    private final Runnable news;
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    /**
     * An attempt.
     *
     * @param problem why it failed; empty if it did not, or is under way
     * @param nextNanos before which there is no other
     */
    private record Attempt(boolean ended, String problem, long nextNanos) {}

    /** Calls {@code news} when an attempt has ended. */
    Fences(Fencing fencing, HaFiles files, Rings rings, Runnable news) {
        this.fencing = fencing;
        this.files = files;
        this.rings = rings;
        this.news = news;
    }

    /** Begins to fence a node, unless that is under way, or was a moment ago. */
    void fence(String node) {
        var last = attempts.get(node);
        if (last != null && (!last.ended() || System.nanoTime() - last.nextNanos() < 0)) {
            return;
        }
        attempts.put(node, new Attempt(false, "", 0));
        Thread.ofVirtual().name("quorate-ha-fence").start(() -> {
            attempts.put(node, new Attempt(true, attempt(node), System.nanoTime() + PAUSE_NANOS));
            news.run();
        });
    }

    /** Nodes that have a device. */
    Set<String> devices() {
        try {
            return fencing.paths().stream().map(FencePath::node).collect(Collectors.toSet());
        } catch (FenceRefusedException _) {
            return Set.of(); // none that can be used
        }
    }

    /** Seconds after which nothing runs on a node that is cut off, as its watchdog sees to; 0 if that is not certain. */
    long end(String node) {
        return files.node(node).map(NodeDocument::end).orElse(0L);
    }

    /** Whether a node is lost for so long. */
    boolean hasEnded(String node, int id) {
        long end = end(node);
        return end > 0 && rings.lostFor(id).toSeconds() >= end;
    }

    /** Writes down that a node has ended by itself, if that is so still when all have spoken that could know better. */
    void confirmEnd(String node, int id) throws TreeException, InterruptedException {
        long version = files.catchUp();
        if (hasEnded(node, id)) {
            try {
                fencing.selfFenced(node, USER, version);
            } catch (FenceRefusedException _) {
                return; // it has just come back
            }
        }
    }

    private String attempt(String node) {
        try {
            return switch (fencing.fence(new FenceRequest(node, action(node), USER, false))) {
                case FenceOutcome.Confirmed _ -> "";
                case FenceOutcome.Unknown(var reason) -> reason;
            };
        } catch (FenceRefusedException e) {
            return String.valueOf(e.getMessage());
        } catch (InterruptedException | RuntimeException | Error e) {
            return "fencing failed: " + e; // and is tried again
        }
    }

    /** What is off already stays so: somebody may have shut it down, and have his hands in it. */
    private FenceAction action(String node) {
        var off = new CompletableFuture<Boolean>();
        Thread.ofVirtual().name("quorate-ha-look").start(() -> off.complete(isOff(node)));
        return off.completeOnTimeout(false, LOOK_SECONDS, TimeUnit.SECONDS).join()
                ? FenceAction.OFF
                : FenceAction.REBOOT;
    }

    private boolean isOff(String node) {
        try {
            return fencing.check(Set.of(node)).stream()
                    .map(FencePath::look)
                    .allMatch(look ->
                            look.filter(last -> last.power() == Power.OFF).isPresent());
        } catch (FenceRefusedException | InterruptedException e) {
            return false; // who tries to switch it is told why that cannot be done
        }
    }

    /** A node is back: if it dies again, that is another matter. */
    void forget(String node) {
        attempts.computeIfPresent(node, (_, last) -> last.ended() ? null : last);
    }

    /** Why a node is not fenced yet; empty if nothing is known against it. */
    String problem(String node) {
        long end = end(node);
        if (end > 0) {
            return "what runs there ends by itself within " + end + " s, or by its watchdog";
        }
        var last = attempts.get(node);
        return last == null ? "" : last.problem();
    }

    /** Up to which version of the tree all is over that a node did; 0 if nobody knows. */
    long overUpTo(String node) {
        return fencing.proofs().stream()
                .filter(proof -> proof.node().equals(node) && proof.action() != FenceAction.ON)
                .mapToLong(FenceProof::version)
                .findFirst()
                .orElse(0);
    }
}

package org.quorate.fence.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.sequence.Escalation;

/** Carries out an {@link Escalation} with real agents; the devices of a level are called at the same time. */
final class Attempt {
    /** Well below the lifetime of a cluster lock. */
    private static final long KEEP_ALIVE_SECONDS = 30;

    private final List<Preparation> levels;
    private final Duration timeout;
    private final Runnable keepAlive;
    private final Permission permission;

    /** The devices of the last level that could be prepared. */
    private List<Call> calls = List.of();

    /** The devices of a level. They are prepared when the level is reached, so that a faulty agent delays no earlier level. */
    interface Preparation {
        /** Returns at least one call. */
        List<Call> prepare(Duration timeout) throws FenceRefusedException, InterruptedException;
    }

    /**
     * What came of it.
     *
     * @param calls by which it was done; none if it may not have been done
     * @param text what went wrong
     * @param operated whether a device may have been operated
     */
    record Result(List<Call> calls, String text, boolean operated) {
        /** Returns the action that was carried out for a requested one. */
        FenceAction performed(FenceAction requested) {
            return requested == FenceAction.REBOOT && staysOff(calls) ? FenceAction.OFF : requested;
        }
    }

    /** One device decides for its level: a second power supply would start the node again. */
    private static boolean staysOff(List<Call> calls) {
        return calls.stream().anyMatch(call -> call.staysOff() || !call.canSwitchOn());
    }

    /** Asked before each level: while the one before failed, the node may have come back. */
    interface Permission {
        void check() throws FenceRefusedException;
    }

    private interface Task {
        Optional<String> of(Call call) throws InterruptedException;
    }

    /**
     * One that has not begun.
     *
     * @param levels at least one
     * @param timeout for each level
     * @param keepAlive called before the devices of a level are, and periodically while they are busy
     */
    Attempt(List<Preparation> levels, Duration timeout, Runnable keepAlive, Permission permission) {
        this.levels = levels;
        this.timeout = timeout;
        this.keepAlive = keepAlive;
        this.permission = permission;
    }

    /**
     * Switches the node.
     *
     * @param aborted receives the reason if this method throws; a device may have acted by then, or may still act
     */
    Result run(FenceAction action, Consumer<String> aborted) throws InterruptedException {
        try {
            return escalate(action);
        } catch (InterruptedException e) {
            aborted.accept("was interrupted");
            throw e;
        } catch (RuntimeException | Error e) {
            aborted.accept("was aborted by " + e);
            throw e;
        }
    }

    private Result escalate(FenceAction action) throws InterruptedException {
        var escalation =
                new Escalation(action, levels.size(), _ -> calls.stream().anyMatch(Call::fabric));
        while (!escalation.hasEnded()) {
            keepAlive.run();
            long began = System.nanoTime();
            if (escalation.confirmedBy().isEmpty()) {
                try {
                    calls = levels.get(escalation.level()).prepare(timeout);
                } catch (FenceRefusedException e) {
                    escalation.switched(List.of(String.valueOf(e.getMessage())));
                    continue;
                }
                if (action == FenceAction.ON && calls.stream().noneMatch(Call::canSwitchOn)) {
                    escalation.switched(List.of(calls.getFirst().device() + ": its agent cannot power a node on"));
                    continue;
                }
            }
            try {
                if (escalation.needsPermit()) {
                    permission.check();
                }
                boolean on = escalation.switchesOn();
                var left = timeout.minusNanos(System.nanoTime() - began);
                var able =
                        calls.stream().filter(call -> !on || call.canSwitchOn()).toList();
                boolean reboots = escalation.confirmedBy().isPresent();
                escalation.switched(all(able, call -> reboots ? call.switchOnAgain(left) : call.switchTo(on, left)));
                if (!escalation.hasEnded() && escalation.confirmedBy().isPresent() && staysOff(calls)) {
                    escalation.refused(
                            calls.stream().allMatch(Call::canSwitchOn)
                                    ? "the node stays off because of action=off in " + FenceFile.PATH
                                            + "; power it on with 'quorate fence on'"
                                    : "the node has stopped; this level cannot power it on");
                }
            } catch (FenceRefusedException e) {
                escalation.refused(String.valueOf(e.getMessage()));
            }
        }
        return new Result(
                escalation.confirmedBy().isPresent() ? calls : List.of(), escalation.text(), !calls.isEmpty());
    }

    /** Calls the devices concurrently, and returns their failures. */
    private List<String> all(List<Call> level, Task task) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                var results = level.stream()
                        .map(call -> threads.submit(() -> task.of(call)))
                        .toList();
                threads.shutdown();
                while (!threads.awaitTermination(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)) {
                    keepAlive.run();
                }
                var problems = new ArrayList<String>();
                for (var result : results) {
                    result.get().ifPresent(problems::add);
                }
                return problems;
            } finally {
                threads.shutdownNow(); // after an interrupt
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a call to a fence device failed", e.getCause());
        }
    }
}

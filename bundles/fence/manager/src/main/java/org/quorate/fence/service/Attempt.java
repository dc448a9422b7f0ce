package org.quorate.fence.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.sequence.Escalation;

/** Carries out an {@link Escalation} with real agents; the devices of a level are called at the same time. */
final class Attempt {
    private final List<List<Call>> levels;
    private final Duration timeout;
    private final Runnable beforeLevel;
    private final Permission permission;

    /**
     * What came of it.
     *
     * @param calls by which it was done; none if it may not have been done
     * @param text what went wrong
     */
    record Result(List<Call> calls, String text) {}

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
     * @param levels at least one, each with at least one call
     * @param timeout for each level
     * @param beforeLevel called before the devices of a level are
     */
    Attempt(List<List<Call>> levels, Duration timeout, Runnable beforeLevel, Permission permission) {
        this.levels = levels;
        this.timeout = timeout;
        this.beforeLevel = beforeLevel;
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
        var fabric = levels.stream()
                .map(calls -> calls.stream().anyMatch(Call::fabric))
                .toList();
        var escalation = new Escalation(action, fabric);
        while (!escalation.hasEnded()) {
            beforeLevel.run();
            try {
                if (escalation.needsPermit()) {
                    permission.check();
                }
                boolean on = escalation.switchesOn();
                escalation.switched(all(levels.get(escalation.level()), call -> call.switchTo(on, timeout)));
            } catch (FenceRefusedException e) {
                escalation.refused(String.valueOf(e.getMessage()));
            }
        }
        var level = escalation.confirmedBy();
        return new Result(level.isPresent() ? levels.get(level.getAsInt()) : List.of(), escalation.text());
    }

    /** At the same time; answers what went wrong. */
    private static List<String> all(List<Call> calls, Task task) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var tasks = calls.stream()
                    .<Callable<Optional<String>>>map(call -> () -> task.of(call))
                    .toList();
            var problems = new ArrayList<String>();
            for (var result : threads.invokeAll(tasks)) {
                result.get().ifPresent(problems::add);
            }
            return problems;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a fence agent violated its contract", e.getCause());
        }
    }
}

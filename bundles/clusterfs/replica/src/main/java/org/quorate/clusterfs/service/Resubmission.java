package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.quorate.clusterfs.merge.Replay;
import org.quorate.clusterfs.wire.Operation;

/** Submits the steps of a merge as requests of this node. The size limits of new changes do not apply: these were acknowledged. */
final class Resubmission {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Outbox outbox;
    private final Deadlines deadlines;

    Resubmission(Outbox outbox, Deadlines deadlines) {
        this.outbox = outbox;
        this.deadlines = deadlines;
    }

    /** Calls back on any thread, once all steps have ended, with whether all were acknowledged. May block while sending. */
    void submit(List<Replay.Step> steps, Consumer<Boolean> ended) {
        var results = steps.stream().map(this::submit).toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(results).whenComplete((_, error) -> ended.accept(error == null));
    }

    private CompletableFuture<Long> submit(Replay.Step step) {
        var operations =
                step.changes().stream().<Operation>map(Operation.Make::new).toList();
        var request = new Request(
                "merge " + step.path(), operations, step.temporary(), System.nanoTime() + TIMEOUT.toNanos());
        deadlines.add(request);
        outbox.submit(request);
        return request.future();
    }
}

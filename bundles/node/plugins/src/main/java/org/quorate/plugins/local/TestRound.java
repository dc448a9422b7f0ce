package org.quorate.plugins.local;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.containment.PluginCalls;
import org.quorate.gate.FunctionTests;
import org.quorate.threads.Supervised;

/** One run of the tests of one feature. The tests run on threads of their own, because any of them may block. Thread safe. */
final class TestRound implements FunctionTests.Round {
    private static final int MAX_PARALLEL = 64;

    /**
     * Why a function does not work.
     *
     * @param lasting whether another attempt would fail too
     */
    record Problem(String text, boolean lasting) {}

    private final Set<String> bundles;
    private final Predicate<String> wanted;
    private final Set<String> listed = ConcurrentHashMap.newKeySet();
    private final Map<String, Optional<Problem>> results = new ConcurrentHashMap<>();
    private final Set<String> failedLogins = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Semaphore slots = new Semaphore(MAX_PARALLEL);

    /** Why the list of functions is incomplete; empty if it is complete. */
    private volatile Optional<String> incomplete = Optional.of("its test did not return");

    private volatile boolean ended;

    private TestRound(Set<String> bundles, Predicate<String> wanted) {
        this.bundles = bundles;
        this.wanted = wanted;
    }

    /**
     * Starts the wanted tests.
     *
     * @param bundles the symbolic names of the changed bundles
     */
    static TestRound start(FunctionTests tests, Set<String> bundles, Predicate<String> wanted) {
        var round = new TestRound(bundles, wanted);
        round.fork(() -> round.incomplete = attempt(() -> {
            tests.run(round);
            return Optional.empty();
        }));
        return round;
    }

    @Override
    public boolean changes(String bundle) {
        return bundles.contains(bundle);
    }

    @Override
    public void validate(String function, FunctionTests.Test test) throws InterruptedException {
        if (ended) {
            throw new InterruptedException();
        }
        if (wanted.test(function) && listed.add(function)) {
            record(function, attempt(test), true);
        }
    }

    @Override
    public void probe(String function, FunctionTests.Test test) {
        if (!ended && wanted.test(function) && listed.add(function)) {
            fork(() -> record(function, attempt(() -> inSlot(test)), false));
        }
    }

    @Override
    public void probeLogin(String function, FunctionTests.Test test) {
        probe(function, () -> {
            var problem = test.run();
            problem.ifPresent(_ -> failedLogins.add(function));
            return problem;
        });
    }

    /** Returns whether the device of this function has been contacted without success. */
    boolean hasFailedLogin(String function) {
        return failedLogins.contains(function);
    }

    private Optional<String> inSlot(FunctionTests.Test test) throws Exception {
        slots.acquire();
        try {
            return test.run();
        } finally {
            slots.release();
        }
    }

    private void record(String function, Optional<String> problem, boolean lasting) {
        if (!ended) {
            results.put(function, problem.map(text -> new Problem(text, lasting)));
        }
    }

    /** The tests are Quorate's, and call plugins through {@link PluginCalls}. A replacement of a built-in bundle can still throw anything. */
    private static Optional<String> attempt(FunctionTests.Test test) {
        try {
            return test.run();
        } catch (InterruptedException _) {
            return Optional.of("its test did not return");
        } catch (RuntimeException | Error e) {
            return Optional.of(e.toString());
        } catch (Exception e) {
            return Optional.of(e.getMessage() == null ? e.toString() : e.getMessage());
        }
    }

    private void fork(Runnable task) {
        threads.add(Thread.ofPlatform()
                .name("quorate-gate-test")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(Supervised.logged(task)));
    }

    /** Waits for the tests until a value of {@link System#nanoTime}, and interrupts the rest. */
    void finish(long deadline) throws InterruptedException {
        try {
            for (int i = 0; i < threads.size(); i++) { // the first thread adds the others
                var _ = threads.get(i).join(Duration.ofNanos(deadline - System.nanoTime()));
            }
        } finally {
            ended = true;
            threads.forEach(Thread::interrupt);
        }
    }

    Set<String> passed() {
        return results.entrySet().stream()
                .filter(result -> result.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the problem of a function; empty if it works, or is no longer configured. */
    Optional<Problem> problem(String function) {
        var result = results.get(function);
        if (result != null) {
            return result;
        }
        return (listed.contains(function) ? Optional.of("its test did not return") : incomplete)
                .map(text -> new Problem(text, false));
    }
}

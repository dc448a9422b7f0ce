package org.quorate.containment;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.threads.Supervised;

/**
 * Calls a plugin with a deadline. Each call runs on a platform thread of its own, because a plugin that spins on a virtual thread would
 * starve all other virtual threads. An overdue call is interrupted and abandoned.
 */
public final class PluginCalls {
    /** A plugin with this many abandoned calls is not called again until one of them returns, which bounds its threads. */
    public static final int MAX_ABANDONED = 16;

    private static final Map<PluginOrigin, Integer> ABANDONED = new ConcurrentHashMap<>();

    /** A call that returns a value. */
    @FunctionalInterface
    public interface Call<T> {
        /** Calls the plugin. */
        @Nullable
        T call() throws Exception;
    }

    /** A call without a result. */
    @FunctionalInterface
    public interface Action {
        /** Calls the plugin. */
        void run() throws Exception;
    }

    private record Result<T>(@Nullable T value, @Nullable Throwable failure) {}

    /** Stands for "no declared exception". */
    private static final class NeverThrown extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private PluginCalls() {}

    /** Performs a call without a result or a declared exception. */
    public static void run(Object plugin, String operation, Duration timeout, Action action)
            throws PluginFaultException, InterruptedException {
        call(plugin, operation, timeout, () -> {
            action.run();
            return true;
        });
    }

    /** Performs a call without a declared exception. */
    public static <T> T call(Object plugin, String operation, Duration timeout, Call<T> call)
            throws PluginFaultException, InterruptedException {
        return call(plugin, operation, timeout, NeverThrown.class, call);
    }

    /**
     * Performs a call and waits for its result.
     *
     * @param plugin the plugin's service object, which identifies its bundle
     * @param operation the interface and method, such as {@code FenceAgent.run}
     * @param declared the exception by which the method reports an expected failure; it is passed to the caller and is not a fault
     * @throws InterruptedException if the caller is interrupted; the call is then interrupted too
     */
    public static <T, E extends Exception> T call(
            Object plugin, String operation, Duration timeout, Class<E> declared, Call<T> call)
            throws E, PluginFaultException, InterruptedException {
        var origin = PluginOrigin.of(plugin);
        if (ABANDONED.getOrDefault(origin, 0) >= MAX_ABANDONED) {
            throw PluginFaults.report(
                    origin,
                    operation + " was not called because " + MAX_ABANDONED + " earlier calls are still blocked",
                    null);
        }
        var done = new CompletableFuture<Result<T>>();
        var thread = Thread.ofPlatform()
                .name("quorate-plugin-" + operation)
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(Supervised.logged(() -> done.complete(perform(origin, call))));
        try {
            if (!thread.join(Duration.ofNanos(TimeUnit.NANOSECONDS.convert(timeout)))) {
                throw PluginFaults.blocked(origin, operation, timeout, thread);
            }
        } finally {
            if (!done.isDone()) {
                abandon(origin, thread, done);
            }
        }
        var result = done.join();
        if (result.failure != null) {
            if (declared.isInstance(result.failure)) {
                throw declared.cast(result.failure);
            }
            throw PluginFaults.threw(origin, operation, result.failure);
        }
        if (result.value == null) {
            throw PluginFaults.report(origin, operation + " returned null", null);
        }
        return result.value;
    }

    private static <T> Result<T> perform(PluginOrigin origin, Call<T> call) {
        try (var _ = PluginContext.enter(origin)) {
            return new Result<>(call.call(), null);
        } catch (Throwable failure) {
            return new Result<>(null, failure);
        }
    }

    private static void abandon(PluginOrigin origin, Thread thread, CompletableFuture<?> done) {
        ABANDONED.merge(origin, 1, Integer::sum);
        var _ = done.thenRun(() -> ABANDONED.computeIfPresent(origin, (_, count) -> count == 1 ? null : count - 1));
        thread.interrupt();
    }
}

package org.quorate.containment;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.threads.Supervised;

/**
 * Supervises the calls that one dedicated thread makes into a plugin. A call that throws or is overdue is recorded as a fault. Unlike
 * {@link PluginCalls}, a call costs no thread switch.
 */
public final class PluginWatch implements AutoCloseable {
    /** Checks per timeout. Checks are counted instead of time, so that a pause of the whole process is not blamed on the plugin. */
    private static final int CHECKS = 4;

    private static final class Call {
        final String operation;
        final Thread thread = Thread.currentThread();
        int checks;

        Call(String operation) {
            this.operation = operation;
        }
    }

    private final PluginOrigin origin;
    private final Duration timeout;
    private final Consumer<PluginFaultException> onFault;

    /** A platform thread, because the ring can depend on it while a plugin occupies all carriers of virtual threads. */
    private final ScheduledThreadPoolExecutor timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-plugin-timer").daemon().factory());

    private volatile @Nullable Call current;

    /** Looked up once, because a transport is called for every frame. */
    private final @Nullable ClassLoader loader;

    /**
     * Starts to supervise.
     *
     * @param timeout how long one call may take; an overdue call is reported once and is not interrupted
     * @param onFault receives each fault after it has been recorded, on any thread
     */
    public PluginWatch(Object plugin, Duration timeout, Consumer<PluginFaultException> onFault) {
        this.origin = PluginOrigin.of(plugin);
        this.loader = PluginContext.loader(origin).orElse(null);
        this.timeout = timeout;
        this.onFault = onFault;
        long period = timeout.toNanos() / CHECKS;
        var _ = timer.scheduleWithFixedDelay(this::check, period, period, TimeUnit.NANOSECONDS);
    }

    /**
     * Calls the plugin on this thread, and clears an interrupt that the plugin leaves behind.
     *
     * @param operation the interface and method, such as {@code GroupListener.delivered}
     * @return false if the call threw
     */
    public boolean run(String operation, PluginCalls.Action action) {
        var outer = current;
        current = new Call(operation);
        try (var _ = PluginContext.enter(loader);
                var _ = ListenerCall.begin(origin, operation)) {
            action.run();
            return true;
        } catch (Throwable failure) {
            if (!timer.isShutdown()) {
                onFault.accept(PluginFaults.threw(origin, operation, failure));
            }
            return false;
        } finally {
            current = outer;
            Thread.interrupted();
        }
    }

    private void check() {
        var call = current;
        if (call != null && call.checks++ == CHECKS) {
            onFault.accept(PluginFaults.blocked(origin, call.operation, timeout, call.thread));
        }
    }

    /** Stops reporting, and interrupts a call that is running on another thread. */
    @Override
    public void close() {
        timer.shutdown();
        var call = current;
        if (call != null && !call.thread.equals(Thread.currentThread())) {
            call.thread.interrupt();
        }
    }
}

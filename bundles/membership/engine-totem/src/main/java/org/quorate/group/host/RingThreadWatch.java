package org.quorate.group.host;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginWatch;

/**
 * Supervises calls into a plugin on the ring thread, up to the first fault. An overdue call is interrupted. If it still does not return,
 * the node stops, because it would otherwise keep reporting a membership and a quorum that it has lost.
 */
final class RingThreadWatch implements AutoCloseable {
    private final Thread ring = Thread.currentThread();
    private final PluginWatch watch;
    private final Duration grace;
    private final Consumer<PluginFaultException> onFault;
    private final Consumer<String> fatal;
    private final CompletableFuture<Boolean> returned = new CompletableFuture<>();
    private volatile boolean calling;
    private volatile boolean overdue;

    RingThreadWatch(
            PluginOrigin origin, Duration timeout, Consumer<PluginFaultException> onFault, Consumer<String> fatal) {
        this.grace = timeout.dividedBy(2);
        this.onFault = onFault;
        this.fatal = fatal;
        this.watch = new PluginWatch(origin, timeout, this::failed);
    }

    /** Calls the plugin. Calls may be nested. */
    void run(String operation, PluginCalls.Action action) {
        boolean nested = calling;
        calling = true;
        watch.run(operation, action);
        calling = nested;
        if (overdue && !nested) {
            returned.complete(true);
        }
    }

    private void failed(PluginFaultException reason) {
        onFault.accept(reason);
        if (Thread.currentThread().equals(ring)) {
            return;
        }
        overdue = true;
        watch.close(); // interrupts the call
        if (calling
                && !returned.completeOnTimeout(false, grace.toMillis(), TimeUnit.MILLISECONDS)
                        .join()) {
            fatal.accept(reason.getMessage()
                    + " and blocks the ring thread; update or remove the plugin, then start the node again");
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}

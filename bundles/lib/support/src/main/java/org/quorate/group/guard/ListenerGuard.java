package org.quorate.group.guard;

import java.lang.System.Logger.Level;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginWatch;
import org.quorate.group.GroupListener;

/** Makes the calls of one group's delivery thread. The failures of a built-in listener are logged; those of a plugin are faults. */
public final class ListenerGuard implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ListenerGuard.class.getName());

    /** A longer call is reported. Closing a group waits equally long for the last call. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String group;
    private final PluginOrigin origin;
    private final @Nullable PluginWatch watch;

    /** Starts to supervise the listener if it is a plugin's. */
    public ListenerGuard(String group, GroupListener listener) {
        this.group = group.strip();
        this.origin = PluginOrigin.of(listener);
        this.watch = origin.builtIn() ? null : new PluginWatch(origin, TIMEOUT, _ -> {});
    }

    /** Returns whether the listener must not be called on any thread but its own. */
    public boolean isPlugin() {
        return watch != null;
    }

    /** Calls the listener, or a task of it, on this thread. Does not throw. */
    public void call(String operation, Runnable call) {
        if (watch != null) {
            watch.run(operation, call::run);
            return;
        }
        try {
            call.run();
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    /** Logs the failure of a built-in listener. */
    public void failed(Throwable failure) {
        LOG.log(Level.ERROR, "group {0}: listener failed: {1}", group, failure.toString());
        LOG.log(Level.DEBUG, "listener failed", failure);
    }

    /** Records that a plugin is expelled because of its backlog. */
    public void fellBehind(String reason) {
        if (isPlugin()) {
            PluginFaults.report(origin, "GroupListener was expelled from group " + group + ": " + reason, null);
        }
    }

    /** Waits a bounded time for the delivery thread of a closed group. A plugin's call that is still running is then interrupted. */
    public void awaitExit(Thread delivery) {
        if (delivery.equals(Thread.currentThread())) {
            return;
        }
        try {
            delivery.join(TIMEOUT.toMillis());
            if (isPlugin() && delivery.isAlive()) {
                PluginFaults.blocked(origin, "GroupListener of group " + group, TIMEOUT, delivery);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    /** Ends the supervision. Called when the delivery thread exits. */
    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
    }
}

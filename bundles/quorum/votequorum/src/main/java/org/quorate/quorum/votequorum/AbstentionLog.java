package org.quorate.quorum.votequorum;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginQueue;
import org.quorate.spi.quorum.Abstention;

/** Keeps the registered abstentions and logs their reasons. A plugin is never asked on the calling thread. Thread safe. */
final class AbstentionLog {
    private static final System.Logger LOG = System.getLogger(AbstentionLog.class.getName());
    private static final int MAX_WAITING = 100;

    /** The queue is null for a built-in abstention. */
    private record Registered(
            Abstention abstention, @Nullable PluginQueue queue) {
        void log() {
            if (queue == null) {
                logNow();
            } else {
                queue.submit(this::logNow, this::logNow);
            }
        }

        private void logNow() {
            LOG.log(Level.INFO, "quorum: this node casts no votes: {0}", QuorumInputs.reason(abstention));
        }

        void close() {
            if (queue != null) {
                queue.close();
            }
        }
    }

    private final List<Registered> registered = new CopyOnWriteArrayList<>();

    void add(Abstention abstention) {
        var queue = PluginOrigin.of(abstention).builtIn()
                ? null
                : new PluginQueue(abstention, "Abstention.reason", MAX_WAITING, QuorumListeners.TIMEOUT);
        registered.add(new Registered(abstention, queue));
    }

    void remove(Abstention abstention) {
        var gone =
                registered.stream().filter(one -> one.abstention == abstention).toList();
        registered.removeIf(one -> one.abstention == abstention);
        gone.forEach(Registered::close);
    }

    boolean isEmpty() {
        return registered.isEmpty();
    }

    /** Logs the current reasons. Does not block. */
    void log() {
        registered.forEach(Registered::log);
    }
}

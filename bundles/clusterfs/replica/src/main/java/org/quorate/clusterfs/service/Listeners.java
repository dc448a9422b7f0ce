package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.tree.TreeListener;

/** Tells the listeners, and the counters of observed files, what a change changed. One that fails does not keep the others from hearing. */
final class Listeners {
    private static final System.Logger LOG = System.getLogger(Listeners.class.getName());

    private final List<TreeListener> list = new CopyOnWriteArrayList<>();
    private final ObservedFiles observed;
    private final BlockingDetector blockingDetector;

    Listeners(ObservedFiles observed, BlockingDetector blockingDetector) {
        this.observed = observed;
        this.blockingDetector = blockingDetector;
    }

    void add(TreeListener listener) {
        list.add(listener);
    }

    void remove(TreeListener listener) {
        list.remove(listener);
    }

    /** Each name is told once, also if something else has it now. */
    void applied(Applied applied) {
        observed.applied(applied);
        if (list.isEmpty()) {
            return;
        }
        for (var entry : applied.removed()) {
            if (applied.put().stream().noneMatch(put -> hasNameOf(put, entry))) {
                nameChanged(entry);
            }
            changed(entry);
        }
        for (var entry : applied.put()) {
            var before = applied.before().entry(entry.inode());
            boolean moved = before == null || !hasNameOf(before, entry);
            if (moved && before != null) {
                nameChanged(before);
            }
            if (moved) {
                nameChanged(entry);
            }
            changed(entry);
        }
    }

    private static boolean hasNameOf(Entry one, Entry other) {
        return one.parent() == other.parent() && one.name().equals(other.name());
    }

    private void changed(Entry entry) {
        tell(listener -> listener.changed(entry.inode()));
    }

    private void nameChanged(Entry entry) {
        tell(listener -> listener.nameChanged(entry.parent(), entry.name()));
    }

    /** Another tree is there. */
    void replaced() {
        observed.all();
        allChanged();
    }

    /** Other attributes of all. */
    void allChanged() {
        tell(TreeListener::allChanged);
    }

    private void tell(Consumer<TreeListener> what) {
        for (var listener : list) {
            try {
                blockingDetector.call(listener, () -> what.accept(listener));
            } catch (RuntimeException | LinkageError e) { // the latter of a bundle that goes
                var origin = PluginOrigin.of(listener);
                if (e instanceof RuntimeException
                        && !origin.name().equals(PluginOrigin.of(this).name())) {
                    var _ = PluginFaults.threw(origin, "TreeListener", e); // fails the health gate of a replacement
                }
                LOG.log(
                        Level.WARNING,
                        "tree listener {0} failed: {1}",
                        listener.getClass().getName(),
                        e.toString());
            }
        }
    }
}

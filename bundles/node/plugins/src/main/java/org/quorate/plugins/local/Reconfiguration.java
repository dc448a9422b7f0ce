package org.quorate.plugins.local;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import org.osgi.framework.Bundle;
import org.quorate.gate.ConfigurationDelivery;
import org.quorate.plugin.PluginException;

/** One change of the settings of running plugins, under the health gate. Confined to the manager's thread. */
record Reconfiguration(Exchange.Framework framework, List<Bundle> plugins) {
    private static final Logger LOG = System.getLogger(Reconfiguration.class.getName());

    /**
     * Applies the change.
     *
     * @throws PluginException if it was undone
     */
    void run(Runnable apply, Runnable undo) throws PluginException, InterruptedException {
        var health = framework.health();
        // A plugin that has already failed may need several changes to recover.
        var working = plugins.stream()
                .filter(bundle -> ComponentFaults.of(bundle).isEmpty())
                .toList();
        var gate = new Gate(framework, working, working, List.of());
        gate.keepUsers(); // a component without users may end, for example with the removal of its factory
        // configuration
        gate.keepFunctions();
        gate.ignoreEarlierFaults();
        try {
            apply.run();
            gate.awaitFunctions();
            gate.settle();
            gate.await();
        } catch (PluginException e) {
            health.delivery().ifPresent(ConfigurationDelivery::abandon);
            restart(undo);
            var blocked = gate.awaitRecovery();
            if (blocked.isPresent()) {
                var reason = e.getMessage() + "; it blocks " + Bundles.name(blocked.get());
                framework.trials().abort(List.of(), "a change of settings was refused: " + reason);
                throw new PluginException(
                        reason + ", so the node exits. It has the previous settings at its next start");
            }
            throw e;
        }
    }

    /** The restart ends a component that has failed or is blocked, and clears the faults of the trial. */
    private void restart(Runnable undo) throws InterruptedException {
        var lifecycle = framework.lifecycle();
        var endCandidacy = Singletons.keepCandidacy(framework.context(), Set.copyOf(plugins));
        try {
            for (var bundle : plugins.reversed()) {
                lifecycle.stop(bundle);
            }
            undo.run();
            for (var bundle : plugins) {
                try {
                    lifecycle.start(bundle);
                } catch (PluginException e) {
                    LOG.log(Level.ERROR, "{0}; restart the node", e.getMessage());
                }
            }
        } finally {
            endCandidacy.run();
        }
    }
}

package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.quorate.containment.ConditionStates;
import org.quorate.plugin.PluginException;

/**
 * One exchange of bundles. The successors are installed and resolved while the old bundles run. The old bundles stay installed until the
 * successors are healthy, so a rollback needs nothing from a successor, which may be blocked.
 */
final class Exchange {
    private static final Logger LOG = System.getLogger(Exchange.class.getName());
    private static final Duration BLOCKAGE_GRACE = Duration.ofSeconds(5);
    private static final Duration BLOCKAGE_POLL = Duration.ofMillis(100);

    /** The collaborators of every exchange. */
    record Framework(
            BundleContext context,
            Bundles bundles,
            Wiring wiring,
            Lifecycle lifecycle,
            Health health,
            FatalTrials trials) {}

    /** The last step of an exchange; if it fails, the exchange is rolled back. */
    interface Commit {
        void run() throws IOException;
    }

    private final Framework framework;
    private final Bundles bundles;
    private final Lifecycle lifecycle;
    private final List<Bundle> old;
    private final List<Bundle> successors;
    private final List<Bundle> dependents;
    private final Set<Bundle> wereStarted;

    /** The successors are hidden and resolved. Changes nothing. */
    Exchange(Framework framework, List<Bundle> old, List<Bundle> successors) {
        this.framework = framework;
        this.bundles = framework.bundles();
        this.lifecycle = framework.lifecycle();
        this.old = old;
        this.successors = successors;
        this.dependents = framework.wiring().dependents(old, successors);
        this.wereStarted = Stream.concat(old.stream(), dependents.stream())
                .filter(Bundles::isStarted)
                .collect(Collectors.toSet());
    }

    /** Returns why the exchange is impossible in a running node. */
    Optional<String> obstacle() {
        return Stream.concat(old.stream(), dependents.stream())
                .filter(BuiltIns::isFixed)
                .findFirst()
                .map(fixed -> "it would restart " + Bundles.name(fixed)
                        + ", which the node cannot run without; upgrade the distribution instead")
                .or(() -> dependents.stream()
                        .filter(bundles::isHidden)
                        .findFirst()
                        .map(blocked -> "the blocked bundle " + Bundles.describe(blocked)
                                + " depends on it; restart the node first"));
    }

    /** Returns the refusal of the health gate, if it is certain beforehand. Stops and starts no bundle. */
    Optional<String> inUse() {
        return gate().foresee();
    }

    private Gate gate() {
        return new Gate(framework, old, successors, dependents);
    }

    /** Exchanges bundles that have not been started yet. */
    void beforeStart() throws PluginException, InterruptedException {
        rewire(old, successors);
        removeAll(old);
    }

    /**
     * Exchanges running bundles, and rolls back if the successors do not become healthy, a dependent or a function breaks, or the configuration loses an
     * extension that it uses. Without successors, removes the old bundles.
     *
     * @param keepServices whether the successors must provide the services of the old bundles
     */
    void run(boolean keepServices, Commit commit) throws PluginException, InterruptedException {
        var gate = gate();
        if (keepServices) {
            gate.keepServices();
        }
        gate.keepUsers();
        gate.keepFunctions();
        exchange(gate, commit);
    }

    /** Returns from a failed trial. Rolls back only if the successors themselves do not become healthy. */
    void undo(Commit commit) throws PluginException, InterruptedException {
        exchange(gate(), commit);
    }

    private void exchange(Gate gate, Commit commit) throws PluginException, InterruptedException {
        var ring = new RingWatch(framework.context(), old, framework.health().timeout());
        // The Configurator applies the defaults of the old bundles until these are uninstalled.
        boolean changesDefaults = successors.stream().anyMatch(Bundles::isManaged)
                && !Declarations.defaults(successors).containsAll(Declarations.defaults(old));
        var endCandidacy = Singletons.keepCandidacy(framework.context(), wereStarted);
        try {
            if (ring.isAffected() && dependents.isEmpty()) {
                switchTransport(ring, gate);
            }
            stop(dependents);
            stop(old);
            ConditionStates.release(successors);
            rewire(old, successors);
            startSuccessors();
            for (var dependent :
                    dependents.stream().filter(wereStarted::contains).toList()) {
                lifecycle.start(dependent);
            }
            gate.await();
            ring.check();
            gate.awaitFunctions();
            gate.settle();
            ring.check();
            gate.await();
            if (!changesDefaults) {
                commit.run();
            }
        } catch (PluginException | IOException | RuntimeException e) {
            stopRejected(e, ring);
            restore(e, gate);
            throw refusal(e);
        } finally {
            ConditionStates.release(successors);
            endCandidacy.run();
        }
        removeAll(old);
        if (changesDefaults) {
            try {
                gate.awaitFunctions();
                commit.run();
            } catch (PluginException | IOException | RuntimeException e) {
                throw refusal(e); // nothing has recorded the successors, so the reconciler replaces them
            }
        }
    }

    private PluginException refusal(Exception cause) {
        return new PluginException(describe(cause) + outcome());
    }

    private static String describe(Exception cause) {
        return cause instanceof PluginException ? String.valueOf(cause.getMessage()) : cause.toString();
    }

    private String outcome() {
        if (successors.stream().noneMatch(Bundles::isManaged)) {
            return "; the plugin was restored";
        }
        if (old.size() == 1
                && successors.size() == 1
                && successors.getFirst().getVersion().compareTo(old.getFirst().getVersion()) < 0) {
            return "; the previous version was restored. To use the older one, first remove from the configuration what it cannot serve";
        }
        return (old.isEmpty() ? "; it was uninstalled" : "; the previous version was restored")
                + ". Correct the problem and install it again";
    }

    /** Exchanges bundles without a way back, and removes the plugins that no longer resolve. */
    void force() throws PluginException, InterruptedException {
        for (var bundle :
                Stream.concat(dependents.reversed().stream(), old.stream()).toList()) {
            if (!lifecycle.stop(bundle)) {
                bundles.hide(bundle);
            }
        }
        rewire(old, successors);
        removeAll(old);
        startOrLog(successors);
        for (var dependent : dependents) {
            if (bundles.isHidden(dependent)
                    || (Bundles.isManaged(dependent) && !framework.wiring().resolve(dependent))) {
                lifecycle.remove(dependent);
            } else if (wereStarted.contains(dependent)) {
                startOrLog(List.of(dependent));
            }
        }
    }

    /** The old transport keeps running until the ring no longer needs it as a way back. The new singletons wait for the old ones. */
    private void switchTransport(RingWatch ring, Gate gate) throws PluginException, InterruptedException {
        ConditionStates.withhold(successors);
        stop(ring.dispensable(old));
        startSuccessors();
        gate.await();
        try {
            for (var successor : successors) {
                ring.awaitSwitch(successor);
            }
        } catch (PluginException e) {
            gate.checkFailures(); // a recorded fault explains more than the ring's refusal
            throw e;
        }
        gate.checkFailures();
    }

    private void startSuccessors() throws PluginException, InterruptedException {
        for (var successor : successors) {
            lifecycle.start(successor);
        }
    }

    /** A blocked plugin is abandoned, so that it can be replaced. A second HA or fence manager must never start. */
    private void stop(List<Bundle> running) throws PluginException, InterruptedException {
        for (var bundle : running.reversed()) {
            if (!lifecycle.stop(bundle) && (Lifecycle.isOwn(bundle) || dependents.contains(bundle))) {
                throw new PluginException(Bundles.describe(bundle) + " did not stop");
            }
        }
    }

    private void rewire(List<Bundle> from, List<Bundle> to) throws PluginException, InterruptedException {
        to.forEach(bundles::show);
        from.forEach(bundles::hide);
        // A refresh holds the framework's global lock while it waits for a blocked bundle.
        if (dependents.stream().allMatch(bundle -> bundle.getState() <= Bundle.RESOLVED)) {
            framework.wiring().refresh(dependents);
        }
    }

    /**
     * Stops the successors and their dependents. Ends the process if a replacement of a built-in bundle still blocks the node: no thread can
     * be taken out of its code, and a member that no longer applies changes stalls the others.
     */
    private void stopRejected(Exception cause, RingWatch ring) throws PluginException, InterruptedException {
        for (var dependent : dependents.reversed()) {
            lifecycle.stopRejected(dependent);
        }
        for (var successor : successors.reversed()) {
            boolean ran = Bundles.isStarted(successor);
            // A lazy bundle stays in the state STARTING. Any other one is blocked there.
            if (successor.getState() == Bundle.ACTIVE
                    || (ran && successor.getHeaders("").get(Constants.BUNDLE_ACTIVATIONPOLICY) != null)) {
                lifecycle.stopRejected(successor);
            }
            if (ran && Lifecycle.isOwn(successor) && Bundles.isManaged(successor)) {
                var blocked = lastingBlockage(successor, ring);
                if (blocked.isPresent()) {
                    throw abort(successor, cause, blocked.get());
                }
            }
        }
    }

    /** Rolls back, and ends the process if the node does not recover. */
    private void restore(Exception cause, Gate gate) throws PluginException, InterruptedException {
        rollBack();
        var blocked = gate.awaitRecovery();
        if (blocked.isPresent()) {
            var rejected = (successors.isEmpty() ? old : successors).getFirst();
            throw abort(rejected, cause, "it blocks " + Bundles.name(blocked.get()));
        }
    }

    private PluginException abort(Bundle rejected, Exception cause, String blockage) {
        var reason = describe(cause) + "; " + blockage;
        framework.trials().abort(successors, Bundles.describe(rejected) + " was refused: " + reason);
        return new PluginException(reason + ", so the node exits. It has the previous version at its next start");
    }

    /** An overdue stop has just been interrupted, and may still end. */
    private Optional<String> lastingBlockage(Bundle rejected, RingWatch ring) throws InterruptedException {
        long deadline = System.nanoTime() + BLOCKAGE_GRACE.toNanos();
        var found = blockage(rejected, ring);
        while (found.isPresent() && System.nanoTime() - deadline < 0) {
            Thread.sleep(BLOCKAGE_POLL);
            found = blockage(rejected, ring);
        }
        return found;
    }

    private Optional<String> blockage(Bundle rejected, RingWatch ring) {
        if (rejected.getState() > Bundle.RESOLVED) {
            return Optional.of("it does not stop");
        }
        var blocked = dependents.stream()
                .filter(bundle -> Lifecycle.isOwn(bundle) && lifecycle.isBusy(bundle))
                .findFirst();
        if (blocked.isPresent()) {
            return Optional.of("it blocks " + Bundles.name(blocked.get()));
        }
        // During the switch of a transport, the old version still runs classes of the same names, so the stacks prove
        // nothing.
        if (old.stream().anyMatch(Bundles::isStarted)) {
            return ring.isBlocked() ? Optional.of("it blocks the ring") : Optional.empty();
        }
        return BlockedThreads.in(rejected).map(thread -> "it blocks the thread " + thread);
    }

    private void rollBack() throws PluginException, InterruptedException {
        successors.forEach(bundles::hide);
        old.forEach(bundles::show);
        // A fragment stays attached to its host until it is uninstalled.
        removeAll(successors.stream().filter(Bundles::isFragment).toList());
        rewire(List.of(), old);
        startOrLog(Stream.concat(old.stream(), dependents.stream())
                .filter(wereStarted::contains)
                .toList());
        removeAll(successors);
    }

    private void startOrLog(List<Bundle> stopped) throws InterruptedException {
        for (var bundle : stopped) {
            try {
                lifecycle.start(bundle);
            } catch (PluginException e) {
                LOG.log(Level.ERROR, "{0}; run 'quorate bundle start' or restart the node", e.getMessage());
            }
        }
    }

    private void removeAll(List<Bundle> unused) throws InterruptedException {
        for (var bundle : unused) {
            lifecycle.remove(bundle);
        }
    }
}

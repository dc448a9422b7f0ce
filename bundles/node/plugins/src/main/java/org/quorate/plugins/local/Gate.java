package org.quorate.plugins.local;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.quorate.containment.ExtensionUsage.Use;
import org.quorate.containment.ListenerCall;
import org.quorate.containment.PluginFaults;
import org.quorate.plugin.PluginException;

/** The health gate of one exchange. Records what works before the exchange, and requires it afterwards. */
final class Gate {
    private static final Logger LOG = System.getLogger(Gate.class.getName());
    private static final Duration POLL = Duration.ofMillis(100);

    private final Exchange.Framework framework;
    private final Health health;
    private final List<Bundle> old;
    private final List<Bundle> successors;
    private final List<Bundle> rewired;
    private final Standby standby;
    private final UsedExtensions extensions;
    private final Functions functions;
    private OwnComponents own;

    private Dependents dependents = new Dependents(List.of(), List.of(), List.of(), List.of());
    private List<Bundle> faultless = List.of();
    private List<Use> uses = List.of();
    private boolean keepsListeners;
    private Set<String> ownServices = Set.of();
    private Set<String> otherServices = Set.of();

    /** Creates a gate that requires only healthy successors. */
    Gate(Exchange.Framework framework, List<Bundle> old, List<Bundle> successors, List<Bundle> rewired) {
        this.framework = framework;
        this.health = framework.health();
        this.old = old;
        this.successors = successors;
        this.rewired = rewired;
        this.standby = new Standby(framework.bundles().all());
        this.extensions = new UsedExtensions(framework.context(), health.timeout());
        this.functions = new Functions(framework.context(), health.timeout());
        this.own = new OwnComponents(framework.context(), Set.of());
    }

    /** Returns the refusal that is certain before anything has been stopped. */
    Optional<String> foresee() {
        var unloadable = successors.stream()
                .flatMap(bundle -> Health.unloadable(bundle).stream())
                .findFirst();
        if (unloadable.isPresent() || old.isEmpty()) {
            return unloadable.map(problem -> problem + "; correct the bundle and install it again");
        }
        var withdrawn = offers(old);
        var remaining = offers(others());
        return extensions
                .foreseeLoss(old, successors, others())
                .or(() -> findDependents(List.of())
                        .needing(need -> withdrawn.stream().anyMatch(need::isMetBy)
                                && remaining.stream().noneMatch(need::isMetBy)
                                && successors.stream()
                                        .noneMatch(bundle ->
                                                Declarations.mayProvide(bundle, List.of(need.type()), Map.of()))));
    }

    /** Requires the services of the node's API and SPI that the old bundles provide, and their components that remain. */
    void keepServices() {
        own = OwnComponents.workingIn(framework.context(), old);
        ownServices = health.services(old);
        if (old.stream().anyMatch(Lifecycle::isOwn)) {
            otherServices = health.services(framework.bundles().all());
        }
    }

    /** Requires the dependents that work now, and the extensions that the configuration uses. */
    void keepUsers() throws InterruptedException {
        if (old.isEmpty() && rewired.isEmpty()) {
            return;
        }
        // A delayed component shows only on activation that it is already broken.
        dependents = findDependents(List.of());
        var blocked = new ArrayList<Bundle>();
        for (var bundle : dependents.bundles()) {
            if (blocks(bundle)) {
                blocked.add(bundle);
            }
        }
        dependents = findDependents(blocked);
        faultless = rewired.stream()
                .filter(bundle -> Health.fault(bundle).isEmpty())
                .toList();
        uses = extensions.providedBy(Stream.of(old, rewired, dependents.bundles())
                .flatMap(List::stream)
                .distinct()
                .toList());
    }

    /** Discards the recorded faults of bundles that keep running, as their restart would. */
    void ignoreEarlierFaults() {
        successors.forEach(bundle -> PluginFaults.clear(Bundles.name(bundle)));
    }

    /** Requires the functions that work now. */
    void keepFunctions() throws InterruptedException {
        if (!health.isBooting()) {
            keepsListeners = !old.isEmpty()
                    && old.stream().allMatch(bundle -> Health.fault(bundle).isEmpty());
            functions.record(withRewiredPlugins(successors.stream().anyMatch(Bundles::isManaged) ? old : List.of()));
        }
    }

    private List<Bundle> withRewiredPlugins(List<Bundle> bundles) {
        return Stream.concat(bundles.stream(), rewired.stream().filter(Bundles::isManaged))
                .toList();
    }

    /** Waits until the components have their settings and run, and the required functions work. */
    void awaitFunctions() throws PluginException, InterruptedException {
        if (!health.isBooting()) {
            health.awaitSettings();
        }
        await();
        functions.await(withRewiredPlugins(successors), this::checkFailures);
    }

    /** Waits for failures that follow the start, and for the end of the listener calls that have begun by then. */
    void settle() throws PluginException, InterruptedException {
        Thread.sleep(Health.SETTLE);
        long deadline = System.nanoTime() + health.timeout().toNanos();
        var calls = successors.stream()
                .filter(_ -> keepsListeners)
                .flatMap(bundle -> ListenerCall.running(
                        Bundles.name(bundle), bundle.getVersion().toString())
                        .stream())
                .toList();
        for (var call : calls) {
            while (call.isRunning()) {
                checkFailures();
                if (System.nanoTime() - deadline > 0) {
                    throw new PluginException(call.operation() + " did not return within "
                            + health.timeout().toSeconds() + " s");
                }
                Thread.sleep(POLL);
            }
        }
    }

    /** Activates the components of a dependent and updates its faults. Returns whether it blocks. */
    private boolean blocks(Bundle dependent) throws InterruptedException {
        try {
            health.activate(dependent, dependents::isTested);
            return false;
        } catch (PluginException e) {
            LOG.log(Level.DEBUG, "a dependent is blocked", e);
            return true;
        }
    }

    /**
     * Waits after a rollback until the built-in dependents run again, and returns one that does not. Only a restart of the process repairs
     * it: a blocked call keeps the lock of the component that made it, and the component runtime has then skipped changes of that component.
     */
    Optional<Bundle> awaitRecovery() throws InterruptedException {
        for (var bundle : dependents.bundles()) {
            if (blocks(bundle) && Lifecycle.isOwn(bundle) && !health.isBooting()) {
                return Optional.of(bundle);
            }
        }
        if (health.isBooting()) {
            return Optional.empty();
        }
        var builtIn = dependents.bundles().stream().filter(Lifecycle::isOwn).toList();
        long deadline = System.nanoTime() + health.timeout().toNanos();
        while (true) {
            var stalled = dependents.stalled(components(builtIn));
            if (stalled.isEmpty() || System.nanoTime() - deadline > 0) {
                return stalled;
            }
            Thread.sleep(POLL);
        }
    }

    private Dependents findDependents(List<Bundle> ignored) {
        var all = framework.bundles().all().stream()
                .filter(bundle -> !ignored.contains(bundle))
                .toList();
        var components = components(all);
        return new Dependents(components, old, rewired, standby.services(Standby.CONDITIONS, all, components));
    }

    /** Waits until everything that is required works without the old bundles. A failure ends the wait at once. */
    void await() throws PluginException, InterruptedException {
        long deadline = System.nanoTime() + health.timeout().toNanos();
        while (true) {
            checkFailures(); // activates the delayed components
            var missing = missing();
            checkFailures();
            if (missing.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new PluginException(missing.get());
            }
            Thread.sleep(POLL);
        }
    }

    /** Returns normally if no successor and no dependent has failed. */
    void checkFailures() throws PluginException, InterruptedException {
        for (var successor : successors) {
            health.check(successor);
        }
        for (var bundle : dependents.bundles()) {
            health.activate(bundle, dependents::isTested);
        }
        var failure = dependents
                .failed(components(dependents.bundles()))
                .or(() -> faultless.stream()
                        .flatMap(bundle ->
                                Health.callFault(bundle).map(fault -> Dependents.breaks(bundle, fault)).stream())
                        .findFirst());
        if (failure.isPresent()) {
            throw new PluginException(failure.get());
        }
    }

    private Optional<String> missing() {
        var limit = " within " + health.timeout().toSeconds() + " s";
        var activating = Stream.concat(successors.stream(), rewired.stream())
                .filter(Standby::isActivating)
                .findFirst()
                .map(bundle -> "the components of " + Bundles.describe(bundle) + " were not activated" + limit);
        if (activating.isPresent() || (old.isEmpty() && rewired.isEmpty())) {
            return activating.or(() -> own.inactive(successors, List.of()));
        }
        var all = Stream.concat(others().stream(), successors.stream()).toList();
        var components = components(all);
        var waiting = standby.services(Standby.CONDITIONS, all, components);
        // An extension must not become a singleton, because each node needs it.
        var suspended = standby.services(standby.lost(all), all, components);
        return uses.stream()
                .filter(use -> !extensions.isProvided(use, all)
                        && suspended.stream().noneMatch(service -> UsedExtensions.matches(use, service)))
                .findFirst()
                .map(UsedExtensions::refusal)
                .or(() -> dependents.unsatisfied(components, waiting))
                .or(() -> Stream.concat(absent(ownServices, successors), absent(otherServices, all))
                        .filter(type ->
                                waiting.stream().flatMap(Services::types).noneMatch(type::equals))
                        .findFirst()
                        .map(type -> "the service " + type + " did not return" + limit))
                .or(() -> own.inactive(successors, waiting));
    }

    private Stream<String> absent(Set<String> expected, List<Bundle> providers) {
        return expected.stream().filter(Predicate.not(health.services(providers)::contains));
    }

    /** Returns the services that bundles have registered, or that their components declare. */
    private List<Map<String, Object>> offers(List<Bundle> bundles) {
        return Stream.concat(
                        bundles.stream().flatMap(Services::registered).map(Services::properties),
                        components(bundles).stream().map(ComponentState::service))
                .toList();
    }

    private List<Bundle> others() {
        return framework.bundles().all().stream()
                .filter(bundle -> !old.contains(bundle) && !successors.contains(bundle))
                .toList();
    }

    private List<ComponentState> components(List<Bundle> bundles) {
        return ComponentState.of(framework.context(), bundles);
    }
}

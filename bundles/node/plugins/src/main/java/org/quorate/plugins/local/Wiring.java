package org.quorate.plugins.local;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.resource.Namespace;
import org.quorate.plugin.PluginException;

/** Resolves and refreshes bundles, and finds those that depend on others. */
final class Wiring {
    private static final Duration REFRESH_TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern FILTER_TERM = Pattern.compile("\\(([^()=]+)=([^()]+)\\)");

    private final FrameworkWiring framework;
    private final Bundles bundles;
    private final WiringRules rules;

    Wiring(BundleContext context, Bundles bundles) {
        this.framework = context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION).adapt(FrameworkWiring.class);
        this.bundles = bundles;
        this.rules = new WiringRules(bundles);
        context.registerService(ResolverHookFactory.class, _ -> rules, null);
    }

    /** Resolves hidden bundles without affecting those in use. Returns the reason for each one that does not resolve, causes first. */
    Map<Bundle, String> resolveOnTrial(Collection<Bundle> successors, Collection<Bundle> old) {
        rules.onTrial(successors, old);
        try {
            framework.resolveBundles(successors);
            var unresolved = new LinkedHashMap<Bundle, String>();
            for (var bundle : successors) {
                var missing = bundle.getState() == Bundle.INSTALLED ? missing(bundle) : Optional.<String>empty();
                if (missing.isPresent()) {
                    unresolved.putFirst(
                            bundle,
                            "it requires " + missing.get() + ", which no bundle provides;"
                                    + " enable the feature that does, install the provider and its users in one product archive,"
                                    + " or use a version that was built for this release");
                } else if (bundle.getState() == Bundle.INSTALLED && !Bundles.isFragment(bundle)) {
                    // A fragment resolves only when its host is refreshed.
                    unresolved.put(
                            bundle,
                            "it does not resolve, because its imports conflict or their providers do not resolve;"
                                    + " rebuild it against the bundles of this node");
                }
            }
            return unresolved;
        } finally {
            rules.onTrial(List.of(), List.of());
        }
    }

    private Optional<String> missing(Bundle bundle) {
        return bundle.adapt(BundleRevision.class).getDeclaredRequirements(null).stream()
                .filter(requirement -> !WiringRules.isOptional(requirement) && isEffective(requirement))
                .filter(requirement ->
                        providers(requirement).noneMatch(provider -> rules.allows(requirement, provider)))
                .findFirst()
                .map(Wiring::describe);
    }

    private static boolean isEffective(BundleRequirement requirement) {
        return requirement
                .getDirectives()
                .getOrDefault(Namespace.REQUIREMENT_EFFECTIVE_DIRECTIVE, Namespace.EFFECTIVE_RESOLVE)
                .equals(Namespace.EFFECTIVE_RESOLVE);
    }

    private Stream<Bundle> providers(BundleRequirement requirement) {
        if (requirement.getNamespace().equals(HostNamespace.HOST_NAMESPACE)) {
            // The framework does not offer hosts that are already resolved.
            return bundles.all().stream()
                    .map(bundle -> bundle.adapt(BundleRevision.class))
                    .filter(Objects::nonNull)
                    .flatMap(revision -> revision.getDeclaredCapabilities(HostNamespace.HOST_NAMESPACE).stream())
                    .filter(requirement::matches)
                    .map(capability -> capability.getRevision().getBundle())
                    .filter(host -> WiringRules.isVisible(requirement, host));
        }
        return framework.findProviders(requirement).stream()
                .map(capability -> capability.getRevision().getBundle());
    }

    private static String describe(BundleRequirement requirement) {
        var filter = requirement.getDirectives().getOrDefault(Namespace.REQUIREMENT_FILTER_DIRECTIVE, "");
        var term = FILTER_TERM.matcher(filter);
        if (!requirement.getNamespace().equals(PackageNamespace.PACKAGE_NAMESPACE) || !term.find()) {
            return requirement.getNamespace() + " " + filter;
        }
        var text = new StringBuilder("package " + term.group(2));
        while (term.find()) {
            boolean negated = filter.startsWith("!", term.start() - 1);
            if (term.group(1).equals("version>")) {
                text.append(negated ? " below " : " from version ").append(term.group(2));
            }
        }
        return text.toString();
    }

    /**
     * Returns the bundles that must be restarted when some are exchanged, by ascending id: those that cannot work without the
     * old ones, and the hosts of fragments.
     */
    List<Bundle> dependents(Collection<Bundle> old, Collection<Bundle> successors) {
        var roots = new HashSet<Bundle>();
        for (var bundle : old) {
            mandatoryWires(bundle).forEach(wire -> roots.add(wire.getRequirer().getBundle()));
        }
        Stream.concat(old.stream(), successors.stream())
                .flatMap(bundle ->
                        bundle
                                .adapt(BundleRevision.class)
                                .getDeclaredRequirements(HostNamespace.HOST_NAMESPACE)
                                .stream())
                .flatMap(this::providers)
                .forEach(roots::add);
        roots.removeIf(
                bundle -> old.contains(bundle) || bundles.isHidden(bundle) || bundle.getState() == Bundle.UNINSTALLED);
        return framework.getDependencyClosure(roots).stream()
                .filter(bundle -> !old.contains(bundle)
                        && !successors.contains(bundle)
                        && bundle.getState() != Bundle.UNINSTALLED)
                .sorted()
                .toList();
    }

    private static Stream<BundleWire> mandatoryWires(Bundle provider) {
        var wiring = provider.adapt(BundleWiring.class);
        var wires = wiring == null ? null : wiring.getProvidedWires(null);
        return wires == null
                ? Stream.empty()
                : wires.stream().filter(wire -> !WiringRules.isOptional(wire.getRequirement()));
    }

    /** Describes a requirement on replaced bundles that nothing would satisfy after an exchange. */
    Optional<String> brokenRequirement(
            Collection<Bundle> replaced, Collection<Bundle> old, Collection<Bundle> successors) {
        return replaced.stream()
                .flatMap(Wiring::mandatoryWires)
                .filter(wire -> !old.contains(wire.getRequirer().getBundle())
                        && bundles.all().contains(wire.getRequirer().getBundle()))
                .filter(wire -> providers(wire.getRequirement())
                        .filter(provider -> WiringRules.isVisible(wire.getRequirement(), provider))
                        .noneMatch(provider -> successors.contains(provider)
                                || (!old.contains(provider) && bundles.all().contains(provider))))
                .findFirst()
                .map(wire -> Bundles.pluginName(wire.getRequirer().getBundle()) + " requires "
                        + describe(wire.getRequirement()));
    }

    /** Wires stopped bundles again. */
    void refresh(List<Bundle> stopped) throws PluginException, InterruptedException {
        if (stopped.isEmpty()) {
            return;
        }
        var done = new CountDownLatch(1);
        framework.refreshBundles(stopped, _ -> done.countDown());
        if (!done.await(REFRESH_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new PluginException("the framework did not refresh the dependent bundles; restart the node");
        }
        framework.resolveBundles(stopped);
    }

    /**
     * Loads a bundle again from its location. {@link Bundle#update()} alone would resolve a running bundle while it holds the bundle's
     * lock. Felix then fails the start if another thread resolves the same bundle, as a search for its entries does.
     */
    void reload(Bundle bundle) throws BundleException {
        if ((bundle.getState() & (Bundle.STARTING | Bundle.ACTIVE)) == 0) {
            bundle.update();
            return;
        }
        bundle.stop(Bundle.STOP_TRANSIENT);
        try {
            bundle.update();
        } finally {
            resolve(bundle);
            bundle.start(Bundle.START_TRANSIENT);
        }
    }

    /** Returns whether a bundle is resolved, after trying to resolve it. */
    boolean resolve(Bundle bundle) {
        return framework.resolveBundles(List.of(bundle));
    }
}

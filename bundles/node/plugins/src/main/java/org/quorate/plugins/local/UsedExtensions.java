package org.quorate.plugins.local;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.quorate.containment.ExtensionUsage;
import org.quorate.containment.ExtensionUsage.Use;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.gate.FunctionTests;

/** Compares the extensions that the configuration uses with those that bundles provide. */
final class UsedExtensions {
    private static final Logger LOG = System.getLogger(UsedExtensions.class.getName());

    private final BundleContext context;
    private final Duration timeout;

    UsedExtensions(BundleContext context, Duration timeout) {
        this.context = context;
        this.timeout = timeout;
    }

    /** Returns the uses for which one of the bundles has a working service. */
    List<Use> providedBy(Collection<Bundle> bundles) {
        if (bundles.stream().flatMap(Services::registered).findAny().isEmpty()) {
            return List.of();
        }
        return uses().filter(use -> isProvided(use, bundles)).toList();
    }

    private Stream<Use> uses() {
        return Arrays.stream(context.getBundles())
                .flatMap(bundle -> Services.registered(bundle, ExtensionUsage.class))
                .flatMap(service -> call(service, UsedExtensions::uses).stream())
                .flatMap(List::stream);
    }

    /** Returns the tests of the uses that the changed bundles serve. */
    FunctionTests tests(List<Bundle> changed) {
        return round -> uses().forEach(use -> use.test()
                .ifPresent(test -> Arrays.stream(context.getBundles())
                        .flatMap(Services::registered)
                        .filter(service -> matches(use, properties(service)))
                        .max(Comparator.naturalOrder())
                        .filter(service -> changed.contains(service.getBundle()))
                        .ifPresent(service ->
                                round.probe("an extension (" + use.description() + ")", () -> test(service, test)))));
    }

    private Optional<String> test(ServiceReference<?> reference, ExtensionUsage.ServiceTest test)
            throws PluginFaultException, InterruptedException {
        var service = Services.call(context, reference, found -> found).orElse(null);
        if (service == null) {
            return Optional.of("its component cannot be activated");
        }
        return PluginCalls.call(service, "a test call", ServiceTests.TIMEOUT, () -> {
            try {
                return test.run(service);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        });
    }

    private static List<Use> uses(Object usage) {
        try {
            return ((ExtensionUsage) usage).uses();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "the health gate cannot read a configuration, and does not protect its plugins", e);
            return List.of();
        }
    }

    private static Map<String, Object> properties(ServiceReference<?> service) {
        var properties = new HashMap<>(Services.properties(service));
        Optional.ofNullable(service.getBundle())
                .ifPresent(bundle -> properties.put(ExtensionUsage.BUNDLE, Bundles.name(bundle)));
        return properties;
    }

    boolean isProvided(Use use, Collection<Bundle> bundles) {
        return bundles.stream()
                .flatMap(Services::registered)
                .filter(service -> matches(use, properties(service)))
                .sorted(Comparator.reverseOrder())
                .anyMatch(service -> call(service, use.accepts()::test).orElse(false));
    }

    /** Returns the refusal if only the old bundles provide a used extension, and the successors evidently do not. It names one use of each kind. */
    Optional<String> foreseeLoss(List<Bundle> old, List<Bundle> successors, List<Bundle> others) {
        return providedBy(old).stream()
                .filter(use -> !isProvided(use, others))
                .filter(use -> successors.stream()
                        .noneMatch(bundle -> Declarations.mayProvide(bundle, use.types(), use.properties())))
                .filter(use -> successors.isEmpty()
                        || old.stream()
                                .anyMatch(bundle -> Declarations.explains(bundle, use.types(), use.properties())))
                .collect(
                        Collectors.toMap(Use::remedy, UsedExtensions::refusal, (first, _) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .reduce((first, next) -> first + ". Also, " + next);
    }

    static boolean matches(Use use, Map<String, Object> service) {
        return Services.types(service).anyMatch(use.types()::contains)
                && use.properties().entrySet().stream()
                        .allMatch(
                                wanted -> Services.matches(Services.term(wanted.getKey(), wanted.getValue()), service));
    }

    static String refusal(Use use) {
        return use.description() + ", which no bundle provides after this change; first " + use.remedy();
    }

    /** A service that throws or blocks counts as absent, so that it cannot prevent its own repair. */
    private <T> Optional<T> call(ServiceReference<?> service, Function<Object, T> call) {
        var bundle = service.getBundle();
        try {
            if (bundle != null) {
                return PluginCalls.call(
                        Lifecycle.origin(bundle),
                        "a service",
                        timeout,
                        () -> Services.call(context, service, call::apply));
            }
        } catch (PluginFaultException e) {
            LOG.log(Level.DEBUG, "the health gate ignores a service", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}

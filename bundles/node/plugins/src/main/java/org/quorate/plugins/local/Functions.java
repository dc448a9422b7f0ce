package org.quorate.plugins.local;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.quorate.gate.FunctionTests;
import org.quorate.input.Excerpt;
import org.quorate.plugin.PluginException;

/** Records which functions of the node work before a change, and requires them afterwards. Confined to the manager's thread. */
final class Functions {
    private static final Duration RETRY = Duration.ofMillis(250);
    private static final Duration MAX_RETRY = Duration.ofSeconds(4);
    private static final int MAX_PROBLEM_CHARS = 600;

    /** Ends the wait with a failure that is known by other means. */
    interface Check {
        void run() throws PluginException, InterruptedException;
    }

    private final BundleContext context;
    private final Duration timeout;

    /** The names of the functions that passed, by the name of their tests. */
    private final Map<String, Set<String>> required = new TreeMap<>();

    /** The symbolic names of the bundles that provide the tests. */
    private final Map<String, String> providers = new HashMap<>();

    Functions(BundleContext context, Duration timeout) {
        this.context = context;
        this.timeout = timeout;
    }

    /** Runs all tests. They get half of the time that they have afterwards, so that a slow device does not fail a change by chance. */
    void record(List<Bundle> changing) throws InterruptedException {
        var tests = tests(changing, true);
        run(tests, changing, _ -> _ -> true, System.nanoTime() + timeout.toNanos() / 2)
                .forEach((name, round) -> required.put(name, round.passed()));
    }

    /** Waits until each recorded function has worked again. */
    void await(List<Bundle> changed, Check check) throws PluginException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var open = new TreeMap<String, Set<String>>();
        required.forEach((name, functions) -> open.put(name, new TreeSet<>(functions)));
        open.keySet().removeIf(name -> hasNoSuccessor(name, changed));
        var reasons = new HashMap<String, String>();
        var failedLogins = new HashSet<String>();
        for (var pause = RETRY;
                ;
                pause = pause.multipliedBy(2).compareTo(MAX_RETRY) < 0 ? pause.multipliedBy(2) : MAX_RETRY) {
            open.values().removeIf(Set::isEmpty);
            var tests = tests(changed, false);
            tests.keySet().retainAll(open.keySet());
            var rounds = run(tests, changed, name -> Set.copyOf(open.getOrDefault(name, Set.of()))::contains, deadline);
            check.run();
            boolean expired = System.nanoTime() + pause.toNanos() - deadline > 0;
            Optional<String> first = Optional.empty();
            for (var functions : open.entrySet()) {
                var round = rounds.get(functions.getKey());
                for (var function : List.copyOf(functions.getValue())) {
                    var problem = round == null
                            ? Optional.of(new TestRound.Problem("a service that it needs did not return", false))
                            : round.problem(function);
                    if (problem.isEmpty()) {
                        functions.getValue().remove(function);
                    } else if (problem.get().lasting()
                            || (round != null && round.hasFailedLogin(function) && !failedLogins.add(function))) {
                        throw new PluginException(breaks(function, problem.get().text()));
                    } else {
                        // The last attempt may have been cut short, and would then hide the cause.
                        var reason = expired
                                ? reasons.getOrDefault(function, problem.get().text())
                                : problem.get().text();
                        reasons.put(function, reason);
                        first = first.or(() -> Optional.of(breaks(function, reason)));
                    }
                }
            }
            if (first.isEmpty()) {
                return;
            }
            if (expired) {
                throw new PluginException(first.get());
            }
            Thread.sleep(pause);
        }
    }

    /** A vendor's replacement of a built-in bundle need not have its tests. */
    private boolean hasNoSuccessor(String tests, List<Bundle> changed) {
        var types = List.of(FunctionTests.class.getName());
        return changed.stream()
                .anyMatch(bundle -> Bundles.name(bundle).equals(providers.get(tests))
                        && !Declarations.explains(bundle, types, Map.of()));
    }

    private static String breaks(String function, String problem) {
        return "it breaks " + function + ": " + Excerpt.of(problem, MAX_PROBLEM_CHARS);
    }

    private static Map<String, TestRound> run(
            Map<String, FunctionTests> tests,
            List<Bundle> changed,
            Function<String, Predicate<String>> wanted,
            long deadline)
            throws InterruptedException {
        var names = changed.stream().map(Bundles::name).collect(Collectors.toSet());
        var rounds = new HashMap<String, TestRound>();
        tests.forEach((name, test) -> rounds.put(name, TestRound.start(test, names, wanted.apply(name))));
        for (var round : rounds.values()) {
            round.finish(deadline);
        }
        return rounds;
    }

    /** Returns the tests by name. The plugin manager has those that a replacement must not be able to omit. */
    private Map<String, FunctionTests> tests(List<Bundle> changed, boolean before) {
        var tests = new HashMap<String, FunctionTests>();
        tests.put("files", new FileTests(context));
        tests.put("services", new ServiceTests(context, changed, before));
        tests.put("extensions", new UsedExtensions(context, timeout).tests(changed));
        for (var bundle : context.getBundles()) {
            for (var service : Services.registered(bundle, FunctionTests.class).toList()) {
                var name = String.valueOf(service.getProperty("component.name"));
                providers.put(name, Bundles.name(bundle));
                tests.put(name, round -> run(service, round));
            }
        }
        return tests;
    }

    private void run(ServiceReference<?> service, FunctionTests.Round round) throws Exception {
        if (!(context.getService(service) instanceof FunctionTests tests)) {
            throw new PluginException("a service that it needs cannot be activated");
        }
        try {
            tests.run(round);
        } finally {
            context.ungetService(service);
        }
    }
}

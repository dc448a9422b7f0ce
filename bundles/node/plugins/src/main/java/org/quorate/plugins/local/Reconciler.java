package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;

/**
 * Makes the framework run, for each symbolic name, the first candidate that works, or else the built-in bundle. Confined to the manager's
 * thread.
 */
final class Reconciler {
    private static final Logger LOG = System.getLogger(Reconciler.class.getName());

    private final JarStore store;
    private final Bundles bundles;
    private final BuiltIns builtIns;
    private final Installer installer;
    private final FatalTrials trials;

    /** Candidates that are not tried again until their file changes or the node restarts. */
    private final Map<Candidate, String> failed = new HashMap<>();

    /** Candidates that are tried again after each change. */
    private final Map<Candidate, String> unresolved = new HashMap<>();

    /** Running products whose parts for a newly enabled feature have failed. */
    private final Map<Candidate, String> incomplete = new HashMap<>();

    private final Set<Candidate> logged = new HashSet<>();

    Reconciler(JarStore store, Bundles bundles, BuiltIns builtIns, Installer installer, FatalTrials trials) {
        this.trials = trials;
        this.store = store;
        this.bundles = bundles;
        this.builtIns = builtIns;
        this.installer = installer;
    }

    /** Returns why candidates do not run, or run only in part. */
    Map<Candidate, String> problems() {
        var problems = new HashMap<>(unresolved);
        problems.putAll(incomplete);
        problems.putAll(failed);
        return problems;
    }

    /** Excludes the candidate that a bundle was installed from. The next run replaces or removes the bundle. */
    void reject(Bundle bundle, String reason) {
        candidates(Bundles.pluginName(bundle)).stream()
                .filter(candidate -> candidate.jar().sha256().equals(Bundles.sha256(bundle)))
                .forEach(candidate -> fail(candidate, reason));
    }

    /** Installs the candidates for some names without starting them, together with the plugins that they need. */
    void beforeStart(Predicate<Candidate> early) throws InterruptedException, IOException {
        unresolved.clear();
        Set<String> names = new TreeSet<>();
        store.candidates().values().stream()
                .flatMap(List::stream)
                .filter(early)
                .forEach(candidate -> names.add(candidate.name()));
        for (var name : names) {
            var next = next(name);
            if (next.isPresent()) {
                install(List.of(next.get()), Installer.Mode.BEFORE_START);
            }
        }
        if (!unresolved.isEmpty()) {
            installTogether(Installer.Mode.BEFORE_START);
        }
    }

    /** Brings all names up to date. */
    void run() throws InterruptedException, IOException {
        Map<String, List<Candidate>> before;
        do {
            before = store.candidates();
            apply();
            for (var candidate : store.promoted()) {
                if (isRunning(candidate) && !failed.containsKey(candidate)) {
                    store.delete(Source.COMMAND, candidate.name());
                }
            }
        } while (!store.candidates()
                .equals(before)); // a discarded copy may have been running, or preceded another candidate
    }

    private void apply() throws InterruptedException, IOException {
        var all = store.candidates().values().stream().flatMap(List::stream).toList();
        failed.keySet().retainAll(all);
        logged.retainAll(all);
        incomplete.keySet().retainAll(all);
        boolean changed = true;
        while (changed) {
            unresolved.clear();
            changed = false;
            for (var name : names()) {
                changed |= update(name);
            }
            changed = changed || (unresolved.size() > 1 && installTogether(Installer.Mode.UPDATE));
            for (var name : changed ? List.<String>of() : names()) {
                changed |= fallBack(name);
            }
        }
        unresolved.forEach(this::log);
        for (var candidate : all) {
            if (candidate.source() == Source.DEPLOY && isRunning(candidate) && !failed.containsKey(candidate)) {
                trials.end(candidate);
                if (NodeLifecycle.current().exitCode().isEmpty()) {
                    store.saveHealthy(candidate);
                }
            }
            if (candidate.jar().isProduct() && isRunning(candidate)) {
                complete(candidate);
            }
        }
    }

    private void complete(Candidate product) throws InterruptedException {
        var unit = bundles.unit(product.name());
        var due = Products.absent(product.jar(), unit).stream()
                .filter(Products::isWanted)
                .toList();
        if (due.isEmpty()) {
            incomplete.remove(product);
        } else if (!incomplete.containsKey(product)) {
            try {
                installer.add(unit.getFirst(), product.jar(), due);
            } catch (PluginException e) {
                incomplete.put(product, String.valueOf(e.getMessage()));
                LOG.log(Level.ERROR, "product {0} runs without {1}: {2}", product.jar(), due, e.getMessage());
            }
        }
    }

    /** Returns the candidates for a name that are not known to fail, in order of precedence. */
    List<Candidate> usable(String name) {
        return store.all(name).stream()
                .filter(candidate -> !failed.containsKey(candidate)
                        && outdated(candidate.jar(), candidate.source()).isEmpty())
                .toList();
    }

    /** Returns how a JAR replaces a working version. A new major version of a product may drop services. */
    Installer.Mode upgrade(PluginJar jar) {
        boolean major = bundles.current(jar.name())
                .filter(old -> old.getVersion().getMajor() == jar.version().getMajor())
                .isEmpty();
        return jar.isProduct() && major ? Installer.Mode.REDUCE : Installer.Mode.UPDATE;
    }

    /** Replaces the bundle of one name after {@link #reject}. */
    void replace(String name) throws InterruptedException, IOException {
        if (!update(name)) {
            fallBack(name);
        }
    }

    /** Transports come first, because the ring may be waiting for one. Products precede the single plugins that they may contain. */
    private List<String> names() {
        var names = store.candidates().values().stream()
                .map(all -> all.getFirst().jar())
                .sorted(Comparator.comparing((PluginJar jar) -> !jar.importsPackage("org.quorate.spi.transport"))
                        .thenComparing(jar -> !jar.isProduct()))
                .map(PluginJar::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        names.addAll(builtIns.replaced());
        bundles.all().stream()
                .filter(Bundles::isManaged)
                .map(Bundles::pluginName)
                .forEach(names::add);
        return List.copyOf(names);
    }

    /** Tries the candidates that precede the running one, and returns whether one was installed. */
    private boolean update(String name) throws InterruptedException, IOException {
        for (var next = next(name); next.isPresent(); next = next(name)) {
            if (install(List.of(next.get()), isWanted(name) ? upgrade(next.get().jar()) : Installer.Mode.FALLBACK)) {
                return true;
            }
        }
        return false;
    }

    /** Removes a bundle that has lost its candidate, and returns whether the framework has changed. */
    private boolean fallBack(String name) throws InterruptedException {
        var before = bundles.unit(name);
        if (isWanted(name) || (before.isEmpty() && builtIns.find(name).isEmpty())) {
            return false;
        }
        try {
            installer.restore(name);
        } catch (PluginException e) {
            LOG.log(Level.ERROR, "plugin {0} cannot be removed: {1}", name, e.getMessage());
        }
        return !bundles.unit(name).equals(before);
    }

    /** Returns whether a bundle of this name is installed, and is built in or has a candidate. */
    private boolean isWanted(String name) {
        return bundles.current(name)
                        .filter(bundle -> !Bundles.isManaged(bundle))
                        .isPresent()
                || candidates(name).stream()
                        .anyMatch(candidate -> isRunning(candidate) && !failed.containsKey(candidate));
    }

    private Optional<Candidate> next(String name) throws IOException {
        for (var candidate : candidates(name)) {
            if (failed.containsKey(candidate) || unresolved.containsKey(candidate)) {
                continue;
            }
            if (isRunning(candidate)
                    || builtIns.isUnused(name)
                    || Products.owner(name, bundles.all()).isPresent()) {
                break;
            }
            var refusal = outdated(candidate.jar(), candidate.source())
                    .or(() -> trials.refusal(candidate))
                    .or(() -> reusedVersion(candidate));
            if (refusal.isEmpty()) {
                return Optional.of(candidate);
            }
            fail(candidate, refusal.get());
        }
        return Optional.empty();
    }

    /** Compares a file of the deploy directory with its content from before it was overwritten, which outlives a restart. */
    private Optional<String> reusedVersion(Candidate candidate) {
        return store.all(candidate.name()).stream()
                .filter(healthy -> candidate.source() == Source.DEPLOY
                        && !Files.isDirectory(candidate.origin().path()) // changes one file at a time
                        && healthy.source() == Source.LAST_HEALTHY
                        && !store.isHealthy(candidate))
                .flatMap(healthy ->
                        Versions.conflict(
                                candidate.jar(),
                                healthy.jar().version(),
                                healthy.jar().sha256())
                                .stream())
                .findFirst();
    }

    /** Returns why a JAR must not replace the built-in bundle, which is typical after an upgrade of the distribution. */
    Optional<String> outdated(PluginJar jar, Source source) {
        boolean mayEqual = source == Source.CLUSTER || source == Source.COMMAND;
        return builtIns.find(jar.name())
                .map(BuiltIns.BuiltIn::version)
                .filter(builtIn -> jar.version().compareTo(builtIn) < (mayEqual ? 0 : 1))
                .map(builtIn -> "it is not newer than the built-in version " + builtIn + "; "
                        + switch (source) {
                            case CLUSTER -> "use a newer version, or run 'quorate plugin remove " + jar.name() + "'";
                            case COMMAND -> "run 'quorate bundle update " + jar.name() + "' to discard it";
                            case DEPLOY, LAST_HEALTHY -> "delete the file";
                        });
    }

    /** Handles JARs that need each other: a cycle, or a library and its users that must be updated at once. */
    private boolean installTogether(Installer.Mode mode) throws InterruptedException, IOException {
        var reasons = Map.copyOf(unresolved);
        unresolved.clear();
        var group = new ArrayList<Candidate>();
        for (var name : store.candidates().keySet()) {
            next(name).ifPresent(group::add);
        }
        boolean installed = false;
        while (!installed && group.size() > 1) {
            installed = install(group, mode);
            group.removeIf(candidate -> unresolved.containsKey(candidate) || failed.containsKey(candidate));
        }
        unresolved.putAll(reasons);
        unresolved.keySet().removeIf(this::isRunning);
        return installed;
    }

    private boolean install(List<Candidate> group, Installer.Mode mode) throws InterruptedException, IOException {
        trials.begin(group.stream()
                .filter(candidate -> candidate.source() == Source.DEPLOY && !store.isHealthy(candidate))
                .toList());
        try {
            var refusals = installer.install(group.stream().map(Candidate::jar).toList(), mode, () -> {});
            for (var refusal : refusals) {
                group.stream()
                        .filter(candidate -> candidate.jar().equals(refusal.jar()))
                        .forEach(candidate -> unresolved.put(candidate, refusal.reason()));
            }
            if (!refusals.isEmpty()) {
                group.forEach(trials::end);
            }
            return refusals.isEmpty();
        } catch (PluginException e) {
            group.forEach(candidate -> fail(candidate, String.valueOf(e.getMessage())));
            return false;
        }
    }

    private void fail(Candidate candidate, String reason) {
        trials.end(candidate);
        failed.put(candidate, reason);
        logged.remove(candidate);
        log(candidate, reason);
    }

    private void log(Candidate candidate, String reason) {
        if (logged.add(candidate)) {
            LOG.log(
                    Level.ERROR,
                    "{0} ({1}) was refused: {2}",
                    candidate.origin().path(),
                    candidate.jar(),
                    reason);
        }
    }

    private List<Candidate> candidates(String name) {
        return store.candidates().getOrDefault(name, List.of());
    }

    boolean isRunning(Candidate candidate) {
        return bundles.current(candidate.name())
                .map(Bundles::sha256)
                .equals(Optional.of(candidate.jar().sha256()));
    }
}

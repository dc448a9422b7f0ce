package org.quorate.plugins.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.LocalPlugins.Installed;
import org.quorate.plugins.local.jar.PluginJar;

/** The operations on the plugins of this node. Confined to the manager's thread, except for {@link #list}. */
final class Deployer {

    private final boolean safeMode;
    private final Exchange.Framework framework;
    private final Bundles bundles;
    private final BuiltIns builtIns;
    private final JarStore store;
    private final Requests requests;
    private final Reconciler reconciler;
    private final Boot boot;
    private final FatalTrials trials;

    private Set<JarStore.StoredFile> loaded;
    private Set<JarStore.StoredFile> lastListed;
    private List<Bundle> lastBundles = List.of();
    private Set<String> lastFeatures = Set.of();

    private volatile Inventory inventory = Inventory.EMPTY;

    /** The list from before a requested change, which is returned until the change is complete. */
    private volatile @Nullable List<Installed> frozen;

    Deployer(BundleContext context, Path home, boolean safeMode) throws IOException {
        var settings = LocalSettings.read(home);
        var shipped = Optional.ofNullable(context.getProperty("quorate.bundles"))
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of());
        this.safeMode = safeMode;
        this.bundles = new Bundles(context);
        this.trials = new FatalTrials(home);
        this.framework = new Exchange.Framework(
                context,
                bundles,
                new Wiring(context, bundles),
                new Lifecycle(bundles, settings.startTimeout()),
                new Health(context, settings.startTimeout()),
                trials);
        this.builtIns =
                new BuiltIns(bundles, context.getDataFile("replaced.properties").toPath(), shipped);
        this.store = new JarStore(home, context.getDataFile("jars").toPath(), settings);
        var installer = new Installer(framework, builtIns);
        this.reconciler = new Reconciler(store, bundles, builtIns, installer, trials);
        this.requests = new Requests(bundles, builtIns, store, installer, reconciler);
        this.boot = new Boot(framework, builtIns, reconciler);
        this.loaded = Set.of();
        this.lastListed = loaded;
    }

    /** Called by the launcher when it has installed built-in bundles, and before it starts them. */
    void builtInsInstalled() throws IOException, InterruptedException {
        load();
        if (!safeMode) {
            boot.installReplacements();
        }
    }

    /** Called by the launcher before it starts a built-in bundle, which may have been replaced. */
    void beforeStarting(Bundle builtIn) throws IOException, InterruptedException {
        boot.startInPlaceOf(builtIn);
    }

    /** Starts the plugins, once the node's own bundles have been started. */
    void start() throws IOException, InterruptedException {

        load();
        publish();
        framework.health().setBooting(true);
        try {
            boot.finish();
            reconcile();
        } finally {
            framework.health().setBooting(false);
        }
    }

    private void load() throws IOException {
        loaded = store.list(Source.DEPLOY);
        store.load(loaded);
    }

    /** Applies changes of the deploy directory once it has been the same for two polls, so that a file is not read while it is copied. */
    void poll() throws IOException, InterruptedException {
        var listed = store.list(Source.DEPLOY);
        boolean stable = listed.equals(lastListed);
        lastListed = listed;
        if (stable && !listed.equals(loaded)) {
            loadChanges(listed);
            reconcile();
        } else if (!bundles.all().equals(lastBundles)
                || !Products.runningFeatures().equals(lastFeatures)) {
            lastBundles.stream()
                    .filter(bundle -> Bundles.isManaged(bundle)
                            && !Bundles.isPart(bundle)
                            && bundle.getState() == Bundle.UNINSTALLED)
                    .forEach(
                            bundle -> reconciler.reject(
                                    bundle,
                                    "it was uninstalled by a command, and returns when the node restarts; delete its file or run 'quorate plugin remove'"));
            reconcile();
        }
    }

    private void loadChanges(Set<JarStore.StoredFile> listed) throws IOException {
        store.load(listed).stream()
                .filter(added -> added.source() == Source.DEPLOY)
                .forEach(store::promote);
        loaded = listed;
    }

    private void reconcile() throws IOException, InterruptedException {
        try {
            lastFeatures = Products.runningFeatures();
            publish();
            if (!safeMode) {
                reconciler.run();
            }
        } finally {
            lastBundles = bundles.all();
            publish();
            builtIns.forgetRestored();
            store.deleteUnusedCopies();
        }
    }

    private void publish() {
        var idle = safeMode
                ? "the node runs in safe mode"
                : "not started yet, or replaces a bundle of a feature that is not enabled";
        inventory = new Inventory(store.candidates(), reconciler.problems(), store.refused(), idle);
    }

    /** Keeps the files that are being tested from running at the next start. Can be called from any thread. */
    void recordFatalTrial() {
        trials.record();
    }

    /** Can be called from any thread. */
    List<Installed> list() {
        var before = frozen;
        return before != null ? before : inventory.list(bundles.all());
    }

    PluginJar check(Path file) throws PluginException, IOException, InterruptedException {
        try {
            var jar = read(file);
            // A rollback may return to other content that an earlier release installed under the same version.
            if (first(jar.name())
                    .filter(candidate -> candidate.source() == Source.CLUSTER)
                    .isEmpty()) {
                refuseReusedVersion(jar);
            }
            install(jar, Source.CLUSTER, Installer.Mode.TRIAL);
            return jar;
        } finally {
            store.deleteUnusedCopies();
        }
    }

    void activate(Path file) throws PluginException, IOException, InterruptedException {
        refuseInSafeMode();
        try {
            var jar = read(file);
            trials.refuseAborted(jar);
            // A rollback may return to a version with fewer services.
            boolean older = bundles.current(jar.name())
                    .filter(bundle -> bundle.getVersion().compareTo(jar.version()) > 0)
                    .isPresent();
            install(jar, Source.CLUSTER, older ? Installer.Mode.REDUCE : reconciler.upgrade(jar));
        } finally {
            reconcile();
        }
    }

    /** Changes the settings of those of the bundles that run. */
    void reconfigure(Set<Long> bundleIds, Runnable apply, Runnable undo) throws PluginException, InterruptedException {
        frozen = list();
        try {
            var running = bundles.all().stream()
                    .filter(bundle -> bundleIds.contains(bundle.getBundleId()) && Bundles.isStarted(bundle))
                    .toList();
            new Reconfiguration(framework, running).run(apply, undo);
        } finally {
            frozen = null;
        }
    }

    void checkRemoval(String name) throws PluginException, IOException, InterruptedException {
        requests.remove(name, Installer.Mode.TRIAL);
    }

    void deactivate(String name) throws PluginException, IOException, InterruptedException {
        frozen = list();
        try {
            requests.remove(name, Installer.Mode.REDUCE);
            store.delete(Source.CLUSTER, name);
        } finally {
            publish();
            frozen = null;
            reconcile();
        }
    }

    void undo(String name, Optional<Path> file) throws PluginException, IOException, InterruptedException {
        try {
            if (file.isPresent()) {
                refuseInSafeMode();
                install(read(file.get()), Source.CLUSTER, Installer.Mode.FALLBACK);
            } else {
                store.delete(Source.CLUSTER, name);
            }
        } finally {
            reconcile();
        }
    }

    /** Replaces a bundle with a file of the same symbolic name. */
    void update(String name, Path file) throws PluginException, IOException, InterruptedException {
        refuseInSafeMode();
        if (first(name)
                .filter(candidate -> candidate.source() == Source.CLUSTER)
                .isPresent()) {
            throw new PluginException(name + " was installed by a rollout; update it with 'quorate plugin install'");
        }
        try {
            var jar = read(file);
            if (!jar.name().equals(name)) {
                throw new PluginException(
                        file + " contains the bundle " + jar.name() + "; give a JAR with the symbolic name " + name);
            }
            refuseReusedVersion(jar);
            install(jar, Source.COMMAND, Installer.Mode.UPDATE);
        } finally {
            reconcile();
        }
    }

    /** Discards the JAR of {@link #update(String, Path)}, or else loads the bundle again. */
    void reload(Bundle bundle) throws PluginException, IOException, InterruptedException {
        var name = Bundles.pluginName(bundle);
        try {
            if (store.delete(Source.COMMAND, name) || applyChangedFile(name)) {
                return;
            }
            var running = store.candidates().getOrDefault(name, List.of()).stream()
                    .filter(candidate -> candidate.jar().sha256().equals(Bundles.sha256(bundle)))
                    .findFirst();
            if (running.isPresent()) {
                requests.replace(name, running.map(Candidate::jar), Installer.Mode.UPDATE, () -> {});
            } else if (name.equals(Bundles.name(framework.context().getBundle()))) {
                throw new PluginException("the plugin manager cannot reload itself; restart the node instead");
            } else {
                framework.wiring().reload(bundle);
            }
        } catch (BundleException e) {
            throw new PluginException(e.getMessage() + "; see the node's log for details");
        } finally {
            reconcile();
        }
    }

    /** Reads the deploy directory without waiting for the next poll, and returns whether it had a change for this bundle. */
    private boolean applyChangedFile(String name) throws PluginException, IOException, InterruptedException {
        var before = first(name);
        loadChanges(store.list(Source.DEPLOY));
        var after = first(name);
        if (after.equals(before)) {
            return false;
        }
        reconcile();
        var path = before.map(candidate -> candidate.origin().path());
        var problem = store.refused().entrySet().stream()
                .filter(file -> path.equals(Optional.of(file.getKey().path())))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> after.map(reconciler.problems()::get));
        if (problem.isPresent()) {
            throw new PluginException("the changed file in the deploy directory was refused: " + problem.get());
        }
        return true;
    }

    private Optional<Candidate> first(String name) {
        return store.candidates().getOrDefault(name, List.of()).stream().findFirst();
    }

    private PluginJar read(Path file) throws PluginException {
        try {
            return store.copyAndCheck(file);
        } catch (PluginException e) {
            throw new PluginException(file.getFileName() + " was refused: " + e.getMessage());
        }
    }

    private void install(PluginJar jar, Source source, Installer.Mode mode)
            throws PluginException, IOException, InterruptedException {
        frozen = list();
        try {
            requests.install(jar, source, mode);
        } finally {
            publish();
            frozen = null;
        }
    }

    private void refuseReusedVersion(PluginJar jar) throws PluginException {
        var conflict = bundles.current(jar.name()).flatMap(running -> Versions.conflict(jar, running));
        if (conflict.isPresent()) {
            throw new PluginException(jar + " was refused: " + conflict.get());
        }
    }

    private void refuseInSafeMode() throws PluginException {
        if (safeMode) {
            throw new PluginException(
                    "the node runs in safe mode and installs no plugins; restart it without --safe-mode");
        }
    }
}

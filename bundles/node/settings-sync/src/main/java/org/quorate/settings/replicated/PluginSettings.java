package org.quorate.settings.replicated;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.PluginSecrets;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeHome;
import org.quorate.tree.TreeException;

/**
 * Keeps the merged settings of plugins in Configuration Admin. It is a bundle event hook, because hooks run before Declarative Services and
 * before the bundle's activator. Thread safe; the other writers of this bundle synchronize on it too.
 */
@Component(
        service = {PluginSettings.class, EventHook.class},
        immediate = true)
public final class PluginSettings implements EventHook {
    private static final System.Logger LOG = System.getLogger(PluginSettings.class.getName());

    /**
     * The settings of a PID on this node.
     *
     * @param used whether a plugin on this node uses the PID
     */
    record State(MergedSettings settings, boolean used, List<Finding> problems) {}

    private final NodeSettings node;
    private final Admission files;
    private final PluginCatalog catalog;
    private final ConfigurationEvents events;
    private final Refresher refresher = new Refresher("quorate-plugin-settings", this::refresh);
    private List<SettingsFolder> directories = List.of();
    private Set<Finding> problems = Set.of();

    /** Is notified after each refresh. Without it, changes apply untested. */
    private Optional<Runnable> gate = Optional.empty();

    /** The version of the cluster file system when the files were last read. */
    private long readVersion;

    /** Applies the settings of the plugins that are already installed. */
    @Activate
    public PluginSettings(
            BundleContext context,
            @Reference NodeHome home,
            @Reference ConfigurationAdmin admin,
            @Reference ConfigurationEvents events) {
        node = new NodeSettings(admin, new BundleDefaults(context));
        files = new Admission(home.state(), this::check);
        catalog = new PluginCatalog(context);
        this.events = events;
        for (var bundle : context.getBundles()) {
            if (bundle.getState() > Bundle.INSTALLED && catalog.isPlugin(bundle)) {
                catalog.starting(bundle, PluginDeclarations.of(bundle));
            }
        }
        events.subscribe(refresher);
        refresher.run();
    }

    @Deactivate
    void close() {
        events.unsubscribe(refresher);
        refresher.close();
    }

    @Override
    public void event(BundleEvent event, Collection<BundleContext> listeners) {
        var bundle = event.getBundle();
        if (!catalog.isPlugin(bundle)) {
            return;
        }
        if (event.getType() == BundleEvent.STARTING || event.getType() == BundleEvent.LAZY_ACTIVATION) {
            var declarations = PluginDeclarations.of(bundle);
            synchronized (this) {
                refresh(); // a new plugin starts with the current files; its installation passes the gate
                catalog.starting(bundle, declarations);
                events.forgetDeletions(declarations::uses);
                refresh();
            }
        } else if (event.getType() == BundleEvent.UNINSTALLED) {
            synchronized (this) {
                catalog.uninstalled(bundle);
            }
        }
        events.notifySubscribers();
    }

    /** Sets the directories to read; none while the cluster file system is unavailable. */
    synchronized void follow(List<SettingsFolder> current) {
        directories = current;
    }

    /** Returns whether a plugin on this node uses a PID. */
    synchronized boolean has(String pid) {
        return catalog.has(pid);
    }

    /** Reads the files and updates Configuration Admin. Returns all problems, and logs the new ones. */
    synchronized Set<Finding> refresh() {
        var found = new LinkedHashSet<>(catalog.problems());
        try {
            read();
            var secrets = new HashMap<String, List<String>>();
            var managed = node.replaced(NodeSettings.Writer.PLUGINS);
            for (var pid : pids()) {
                var state = state(pid);
                found.addAll(state.problems());
                if (state.used()) {
                    addSecrets(state.settings(), secrets);
                }
            }
            PluginSecrets.replace(secrets);
            for (var pid : pids()) {
                apply(pid, managed.contains(pid));
            }
            files.save();
        } catch (IllegalStateException e) {
            LOG.log(Level.DEBUG, "a configuration was deleted concurrently; the settings will be read again", e);
            return problems;
        } catch (IOException e) {
            found.add(Finding.ofNode(
                    Severity.WARNING,
                    "the settings of plugins cannot be saved: " + e.getMessage(),
                    "check the disk of this node"));
        }
        found.stream()
                .filter(problem -> !problems.contains(problem))
                .forEach(problem -> LOG.log(Level.WARNING, "{0}; {1}", problem.message(), problem.remedy()));
        problems = found;
        gate.ifPresent(Runnable::run);
        return found;
    }

    private void read() throws IOException {
        if (directories.isEmpty()) {
            return;
        }
        long version = directories.getFirst().tree().status().version();
        // A change can move keys from one file to another, so two readings must agree.
        Map<String, String> current = Map.of();
        try {
            for (var next = contents(); !next.equals(current); next = contents()) {
                current = next;
            }
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "the settings of plugins cannot be read now; the previous ones stay active", e);
            return;
        }
        files.update(current, (pid, active, next) -> gate.isPresent() && differs(pid, active, next));
        readVersion = version;
    }

    private void check(String pid, String key, Object value) throws BadSettingsException {
        try {
            new MergedSettings(pid, catalog.described(pid), ownLayers(pid)).check(key, value);
        } catch (IOException e) {
            throw new BadSettingsException("cannot be checked: " + e.getMessage());
        }
    }

    /** A factory configuration has an effect even without keys. */
    private boolean differs(String pid, List<Layer> active, List<Layer> next) throws IOException {
        return catalog.has(pid)
                && (active.isEmpty() != next.isEmpty() || !merged(pid, active).hasSameProperties(merged(pid, next)));
    }

    private MergedSettings merged(String pid, List<Layer> replicated) throws IOException {
        var layers = ownLayers(pid);
        layers.addAll(replicated);
        return new MergedSettings(pid, catalog.described(pid), layers);
    }

    /** Sets the callback that tests the pending changes. It must not block. */
    synchronized void gateWith(Optional<Runnable> callback) {
        gate = callback;
        refresher.run();
    }

    /** Returns whether an installed plugin would receive other values with this content of the PID's files. */
    synchronized boolean wouldChange(String pid, Map<String, String> content) throws IOException {
        return differs(pid, files.layers(pid), files.preview(pid, content));
    }

    /** Returns the ids of the bundles that use a PID. */
    synchronized Set<Long> users(String pid) {
        return catalog.users(pid);
    }

    synchronized <T> T ask(Function<Admission, T> question) {
        return question.apply(files);
    }

    /** Changes what is admitted, and applies the result. */
    synchronized void change(Consumer<Admission> change) {
        change.accept(files);
        try {
            files.save(); // before a trial can have an effect
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the refresh reports this", e);
        }
        refresh();
    }

    /** Returns empty while a change is undecided, or the files cannot be read. */
    synchronized Optional<Verdict> verdict() {
        return files.isSettled() && !directories.isEmpty()
                ? Optional.of(new Verdict(readVersion, files.refusals()))
                : Optional.empty();
    }

    private Map<String, String> contents() throws TreeException {
        var contents = new HashMap<String, String>();
        for (var directory : directories) {
            contents.putAll(directory.contents());
        }
        contents.keySet().removeIf(path -> PluginCatalog.isBuiltIn(Scope.pid(path)));
        return contents;
    }

    private static void addSecrets(MergedSettings settings, Map<String, List<String>> secrets) {
        for (var type : settings.types()) {
            settings.value(type, _ -> settings.isSecret(type))
                    .ifPresent(secret -> secrets.computeIfAbsent(type.key(), _ -> new ArrayList<>())
                            .add(
                                    type.list()
                                            ? SettingType.elements(secret.value())
                                                    .toString()
                                            : SettingType.text(secret.value())));
        }
    }

    private void apply(String pid, boolean managed) throws IOException {
        if (!managed && events.isDeleting(pid)) {
            return; // a running component would ignore a new configuration until it has learned that the old one is
            // gone
        }
        // The Configurator no longer updates a configuration that another agent has written, so its defaults stay
        // managed here.
        boolean needed = !files.layers(pid).isEmpty()
                || catalog.defaults(pid).stream().anyMatch(layer -> managed || layer.source() == Layer.Source.PRODUCT);
        if (needed && catalog.has(pid) && misnamed(pid).isEmpty()) {
            if (node.replace(
                    NodeSettings.Writer.PLUGINS,
                    pid,
                    local(pid),
                    state(pid).settings().properties())) {
                LOG.log(Level.INFO, "settings of {0}: updated", pid);
            }
        } else if (managed) {
            events.expectDeletion(pid);
            node.restore(pid);
        }
    }

    /** Returns the PIDs and factory PIDs that plugins declare or that have settings. */
    synchronized SortedSet<String> pids() throws IOException {
        var pids = new TreeSet<>(files.pids());
        pids.addAll(node.replaced(NodeSettings.Writer.PLUGINS));
        for (var pid : catalog.pids()) {
            pids.add(pid);
            pids.addAll(node.ofFactory(pid));
        }
        pids.removeIf(pid -> !SettingsFolder.isPid(pid));
        return pids;
    }

    /** Returns the state as of the last {@link #refresh}. */
    synchronized State state(String pid) throws IOException {
        var layers = ownLayers(pid);
        layers.addAll(files.layers(pid));
        var settings = new MergedSettings(pid, catalog.described(pid), layers);
        var found = new ArrayList<>(files.problems(pid));
        found.addAll(settings.problems());
        misnamed(pid)
                .ifPresent(reason -> layers.stream()
                        .filter(layer -> layer.isReplicated() || layer.source() == Layer.Source.PRODUCT)
                        .forEach(layer -> found.add(
                                Finding.ofCluster(Severity.WARNING, layer.place() + ": is ignored", reason))));
        return new State(settings, catalog.has(pid), found);
    }

    /** Explains why a PID does not fit its description. */
    synchronized Optional<String> misnamed(String pid) {
        return catalog.described(pid)
                .filter(described -> described.factory() != pid.contains("~"))
                .map(described -> described.factory()
                        ? pid + " is a factory; use " + pid + "~NAME"
                        : SettingTypes.base(pid) + " is not a factory; omit the part from '~' on");
    }

    private List<Layer> ownLayers(String pid) throws IOException {
        var layers = new ArrayList<>(catalog.defaults(pid));
        layers.add(new Layer(Layer.Source.LOCAL, "local settings of this node", local(pid)));
        return layers;
    }

    private Map<String, Object> local(String pid) throws IOException {
        var local = node.local(pid).orElseGet(TreeMap::new);
        local.entrySet().removeIf(entry -> catalog.isBundleDefault(pid, entry.getKey(), entry.getValue()));
        return local;
    }
}

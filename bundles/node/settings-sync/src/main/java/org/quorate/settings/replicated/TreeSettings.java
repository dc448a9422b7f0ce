package org.quorate.settings.replicated;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterLog;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** Watches the settings in the cluster file system. Applies those that the node allows, and passes those of plugins to {@link PluginSettings}. */
@Component(
        name = TreeSettings.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = HealthCheck.NAME + "=cluster-settings",
        immediate = true)
@Designate(ocd = TreeSettings.Config.class)
public final class TreeSettings implements HealthCheck {
    static final String PID = "org.quorate.settings.replicated";

    private static final System.Logger LOG = System.getLogger(TreeSettings.class.getName());

    @ObjectClassDefinition(name = "Cluster-wide settings")
    @interface Config {
        @AttributeDefinition(
                name = "PIDs",
                description =
                        "The built-in PIDs whose settings may come from the cluster file system; plugins need no entry. A factory PID allows all its configurations.")
        String[] pids();
    }

    private final Set<String> allowed;
    private final List<SettingsFolder> folders;
    private final NodeSettings node;
    private final ConfigurationEvents events;
    private final List<TreeWatch> watches;
    private final PluginSettings plugins;
    private final List<SettingsFolder> privateFolders;
    private final Refresher refresher = new Refresher("quorate-settings", this::refresh);
    private volatile boolean closed;
    private volatile @Nullable ClusterLog log;
    private volatile List<Finding> findings = List.of();

    // Of the worker.

    /** What is wrong, by PID, so that it is told once. */
    private final Map<String, String> problems = new TreeMap<>();

    /** Those of which the other nodes do not know. */
    private final Map<String, String> untold = new TreeMap<>();

    private Set<String> refused = Set.of();

    /** Looks at what is there now, and at each change. */
    @Activate
    public TreeSettings(
            Config config,
            BundleContext context,
            @Reference ClusterTree tree,
            @Reference NodeIdentity identity,
            @Reference ConfigurationAdmin admin,
            @Reference ConfigurationEvents events,
            @Reference PluginSettings plugins) {
        allowed = Set.copyOf(List.of(config.pids()));
        var scopes = List.of(Scope.CLUSTER, new Scope(Optional.of(identity.name())));
        folders = scopes.stream()
                .map(scope -> new SettingsFolder(tree, scope.publicDirectory()))
                .toList();
        privateFolders = scopes.stream()
                .map(scope -> new SettingsFolder(tree, scope.privateDirectory()))
                .toList();
        node = new NodeSettings(admin, new BundleDefaults(context));
        this.events = events;
        this.plugins = plugins;
        var all = Stream.concat(folders.stream(), privateFolders.stream()).toList();
        plugins.follow(all);
        events.subscribe(refresher);
        watches =
                all.stream().map(folder -> tree.watch(folder.path(), refresher)).toList();
        refresher.run();
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindLog(ClusterLog service) {
        log = service;
        refresher.run();
    }

    void unbindLog(ClusterLog service) {
        log = log == service ? null : log;
    }

    @Deactivate
    void close() {
        watches.forEach(TreeWatch::close);
        events.unsubscribe(refresher);
        closed = true;
        plugins.follow(List.of());
        refresher.close();
    }

    private void refresh() {
        synchronized (plugins) {
            if (closed) {
                return;
            }
            var ofPlugins = plugins.refresh();
            ofPlugins.stream()
                    .filter(problem -> !findings.contains(problem))
                    .forEach(problem -> untold.put(problem.message(), problem.message()));
            findings = Stream.of(look(), ofPlugins.stream(), misplaced())
                    .flatMap(found -> found)
                    .toList();
        }
        tellAll();
    }

    private Stream<Finding> misplaced() {
        return privateFolders.stream()
                .flatMap(folder -> folder.files().keySet().stream()
                        .filter(PluginCatalog::isBuiltIn)
                        .map(pid -> Finding.ofCluster(
                                Severity.WARNING,
                                Scope.file(folder.path(), pid) + " is ignored, because it does not belong to a plugin",
                                "move it to " + Scope.of(folder.path()).publicDirectory())));
    }

    /** Applies the files that do not belong to a plugin, and returns their problems. */
    private Stream<Finding> look() {
        var files = files();
        files.keySet().removeIf(plugins::has);
        var pids = new TreeSet<>(files.keySet());
        pids.removeIf(this::isAllowed);
        tellRefused(pids);
        files.keySet().removeAll(pids);
        problems.keySet().retainAll(files.keySet());
        try {
            for (var pid : node.replaced(NodeSettings.Writer.ALLOW_LIST)) {
                if (!files.containsKey(pid)) {
                    node.restore(pid);
                    LOG.log(Level.INFO, "settings of {0}: using the local settings again", pid);
                }
            }
            for (var file : files.entrySet()) {
                use(file.getKey(), file.getValue());
            }
        } catch (IllegalStateException deleted) {
            LOG.log(Level.DEBUG, "a configuration was deleted concurrently; the settings will be read again");
        } catch (IOException e) {
            LOG.log(
                    Level.ERROR,
                    "cluster-wide settings cannot be saved ({0}); check the disk of this node",
                    e.getMessage());
        }
        return Stream.concat(
                problems.values().stream()
                        .map(problem -> Finding.ofNode(
                                Severity.WARNING,
                                problem,
                                "correct the file; the previous settings stay active until then")),
                refused.stream()
                        .map(pid -> Finding.ofNode(
                                Severity.WARNING,
                                "the cluster-wide settings of " + pid + " are ignored",
                                "correct the file name, install its plugin, or add the PID to 'pids' of " + PID
                                        + " in etc/quorate.json")));
    }

    @Override
    public List<Finding> check() {
        return findings;
    }

    /** Returns the files by PID: first the one for all nodes, then the one for this node. */
    private Map<String, Map<SettingsFolder, TreeEntry>> files() {
        var files = new TreeMap<String, Map<SettingsFolder, TreeEntry>>();
        for (var folder : folders) {
            folder.files()
                    .forEach((pid, entry) -> files.computeIfAbsent(pid, _ -> new LinkedHashMap<>())
                            .put(folder, entry));
        }
        return files;
    }

    /** A file of the tree must not be able to widen what files of the tree may do. */
    private boolean isAllowed(String pid) {
        int factory = pid.indexOf('~');
        return !pid.equals(PID)
                && (allowed.contains(pid) || factory > 0 && allowed.contains(pid.substring(0, factory)));
    }

    private void use(String pid, Map<SettingsFolder, TreeEntry> files) throws IOException {
        var own = node.own(pid).orElse(null);
        if (own == null) {
            return; // no bundle has it, or its defaults are yet to come: then there is another look
        }
        var settings = new TreeMap<>(own);
        for (var file : files.entrySet()) {
            try {
                var content = file.getKey().tree().content(file.getValue().inode());
                if (content.length == 0) {
                    return; // it is only being written
                }
                settings.putAll(SettingsFile.read(content, own));
            } catch (BadSettingsException e) {
                bad(pid, file.getKey().path() + "/" + file.getValue().name() + ": " + e.getMessage());
                return;
            } catch (TreeException removed) {
                return; // there is another look
            }
        }
        problems.remove(pid);
        untold.remove(pid);
        if (node.replace(NodeSettings.Writer.ALLOW_LIST, pid, own, settings)) {
            LOG.log(Level.INFO, "settings of {0}: using the cluster-wide settings", pid);
        }
    }

    private void bad(String pid, String problem) {
        if (!problem.equals(problems.put(pid, problem))) {
            LOG.log(Level.ERROR, "{0}; the previous settings stay active", problem);
            untold.put(pid, problem + "; the previous settings stay active");
        }
    }

    /** Whether a node follows is of interest on all. */
    private void tellAll() {
        var cluster = log;
        if (cluster != null) {
            untold.values().forEach(problem -> cluster.log(ClusterLog.ERROR, "root", "settings", problem));
            untold.clear();
        }
    }

    private void tellRefused(TreeSet<String> pids) {
        // Any other PID may belong to a plugin that has not started yet.
        var builtIn = pids.stream().filter(PluginCatalog::isBuiltIn).toList();
        if (!refused.containsAll(builtIn)) {
            LOG.log(
                    Level.WARNING,
                    "settings of {0}: the cluster-wide settings are ignored, because ''pids'' of {1} in etc/quorate.json does not list this PID"
                            + " ({2} such files)",
                    builtIn.getFirst(),
                    PID,
                    builtIn.size());
        }
        refused = pids;
    }
}

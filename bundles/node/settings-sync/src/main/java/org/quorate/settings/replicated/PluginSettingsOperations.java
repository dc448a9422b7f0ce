package org.quorate.settings.replicated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.input.LimitedInput;
import org.quorate.node.NodeIdentity;
import org.quorate.operations.AuditTrail;
import org.quorate.spi.command.CommandResult;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeRelease;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Shows and changes the cluster-wide settings of plugins. A setting can name a program or redirect a secret, so changes need root's equivalent. */
@Component
public final class PluginSettingsOperations implements OperationProvider {
    private static final String ROOT_EQUIVALENT = "Permissions.Modify";
    private static final String KEY_RULE = "the name of a key";

    /** The PID of a plugin, as a parameter. */
    public record Pid(
            @Field(
                    value = "PID",
                    pattern = "[A-Za-z0-9][\\w.-]*(~[\\w.-]+)?",
                    rule = "PID or FACTORY~NAME",
                    longest = 200)
            String value) {}

    /** The parameters that all changes have. */
    public record Target(
            @Field("see 'plugin settings list'") Pid pid,
            @Field("change the values for this node only") Optional<String> node,

            @Field("store keys that no installed plugin describes; proceed although nodes run an older release")
            boolean force) {}

    private final ClusterTree tree;
    private final String self;
    private final PluginSettings plugins;
    private final ClusterStatus status;
    private final AuditTrail audit;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable SettingsTrials trials;

    /** Creates the operations. */
    @Activate
    public PluginSettingsOperations(
            @Reference ClusterTree tree,
            @Reference NodeIdentity identity,
            @Reference PluginSettings plugins,
            @Reference ClusterStatus status,
            @Reference AuditTrail audit) {
        this.tree = tree;
        this.self = identity.name();
        this.plugins = plugins;
        this.status = status;
        this.audit = audit;
    }

    @Operation("List the PIDs of plugins that have settings.")
    @Route("GET /cluster/plugin-settings")
    @Command(value = "plugin settings list", view = "table")
    @Allowed("Sys.Audit")
    public List<SettingsView> list() throws IOException {
        plugins.refresh();
        var views = new ArrayList<SettingsView>();
        for (var pid : pids()) {
            views.add(view(pid));
        }
        return views;
    }

    @Operation("Show the settings of a plugin on this node, and the source of each value.")
    @Route("GET /cluster/plugin-settings/{pid}")
    @Command(value = "plugin settings show {pid}", view = "details")
    @Allowed("Sys.Audit")
    public SettingsView show(@Field("see 'plugin settings list'") Pid pid) throws IOException {
        settings(pid.value(), false);
        return view(pid.value());
    }

    @Operation(
            "Change settings of a plugin on all nodes.\nAll keys are checked, and take effect together. The change is rolled back if it fails the health gate.")
    @Route(value = "PUT /cluster/plugin-settings/{pid}", fixed = "secret")
    @Command(value = "plugin settings set {pid} {set...}", view = "values")
    @Allowed(ROOT_EQUIVALENT)
    public SettingsView set(
            OperationContext context,
            Target target,
            @Secret
                    @Field(
                            value = "KEY=VALUE; separate the elements of a list with commas",
                            optional = true,
                            pattern = "(?s).*",
                            rule = "text",
                            longest = Assignments.MAX_CHARS)
                    List<String> set,
            @Secret
                    @Field(
                            value = "key of a secret whose value is typed, or read from standard input",
                            optional = true,
                            pattern = Assignments.KEY,
                            rule = KEY_RULE)
                    List<String> secret,
            @Field(value = "key to reset in the same change", optional = true, pattern = "[^=]+", rule = KEY_RULE)
                    List<String> reset)
            throws IOException, TreeException, InterruptedException {
        var pid = target.pid().value();
        var settings = settings(pid, target.force());
        plugins.misnamed(pid).ifPresent(reason -> {
            throw OperationException.invalid("pid", reason);
        });
        var assignments = new Assignments(settings, target.force());
        set.forEach(pair -> assignments.addPair(pair, context.isCommand()));
        if (!secret.isEmpty()) {
            assignments.addSecrets(secret, input(context));
        }
        var change = assignments.change(reset);
        store(context, target, settings, _ -> change, pid.contains("~"));
        // The record of the call itself has no keys, because its arguments may be secret.
        audit.completed(
                "settings",
                context.caller().getName(),
                "set " + pid + new Scope(target.node()).option() + assignments.summary(),
                "done");
        return view(pid);
    }

    @Operation("Remove cluster-wide settings of a plugin, so that local values and defaults apply again.")
    @Route("DELETE /cluster/plugin-settings/{pid}")
    @Command(value = "plugin settings reset {pid} {key...}", view = "values")
    @Allowed(ROOT_EQUIVALENT)
    public SettingsView reset(
            OperationContext context,
            Target target,
            @Field(value = "keys to reset (default: all)", optional = true, pattern = "[^=]+", rule = KEY_RULE)
                    List<String> key)
            throws IOException, TreeException, InterruptedException {
        var pid = target.pid().value();
        store(
                context,
                target,
                settings(pid, false),
                stored -> new SettingsChange(Map.of(), key.isEmpty() ? List.copyOf(stored) : key),
                pid.contains("~")
                        && !key.isEmpty()
                        && new StoredSettings(tree, new Scope(target.node()), pid).exists());
        return view(pid);
    }

    private static String input(OperationContext context) throws IOException {
        try {
            return SettingsFile.text(new LimitedInput(context.keyboard()).readAllBytes());
        } catch (BadSettingsException | LimitedInput.TooLargeException _) {
            throw OperationException.invalid(
                    "secret", "must be UTF-8 text of at most " + Assignments.MAX_CHARS + " characters");
        }
    }

    /** Includes the PIDs that have settings only for other nodes. */
    private Set<String> pids() throws IOException {
        var pids = plugins.pids();
        Scope.all(tree).stream()
                .flatMap(scope -> scope.directories().stream())
                .forEach(directory ->
                        pids.addAll(new SettingsFolder(tree, directory).files().keySet()));
        pids.removeIf(PluginCatalog::isBuiltIn);
        return pids;
    }

    private MergedSettings settings(String pid, boolean mayBeUnknown) throws IOException {
        if (PluginCatalog.isBuiltIn(pid)) {
            throw OperationException.invalid(
                    "pid", pid + " belongs to Quorate, not to a plugin; use 'quorate settings'");
        }
        plugins.refresh();
        if (!mayBeUnknown && !plugins.has(pid) && !pids().contains(pid)) {
            throw new OperationException(
                    OperationException.Kind.MISSING,
                    "PID " + pid + " does not exist on " + self
                            + "; see 'quorate plugin settings list', or use 'set --force' to store settings before the installation");
        }
        return plugins.state(pid).settings();
    }

    /** @param keepEmpty whether the file remains without keys, as it must for a factory configuration */
    private void store(
            OperationContext context,
            Target target,
            MergedSettings settings,
            Function<Set<String>, SettingsChange> changeOfKeys,
            boolean keepEmpty)
            throws TreeException, InterruptedException, IOException {
        var scope = new Scope(target.node());
        if (!Scope.all(tree).contains(scope)
                && status.nodes().stream().noneMatch(node -> target.node().equals(Optional.of(node.name())))) {
            throw OperationException.notFound("node '" + target.node().orElseThrow() + "'");
        }
        try {
            var untested = new GatedUpdate(
                            new StoredSettings(tree, scope, target.pid().value()),
                            Optional.ofNullable(trials),
                            status,
                            self)
                    .run(
                            before -> {
                                var change = changeOfKeys.apply(before.keys());
                                for (var key : change.reset()) {
                                    if (settings.find(key).isEmpty()
                                            && !before.keys().contains(key)) {
                                        throw OperationException.invalid(
                                                key, "is unknown; see 'quorate plugin settings show'");
                                    }
                                }
                                var steps = change.steps(
                                        before,
                                        key -> settings.find(key)
                                                .filter(SettingType::isSecret)
                                                .isPresent());
                                if (!target.force()
                                        && !steps.getLast().open().equals(before.open())
                                        && !olderNodes().isEmpty()) {
                                    throw OperationException.conflict("this change moves keys from "
                                            + scope.publicDirectory() + " to priv, where the older release on "
                                            + olderNodes() + " does not read them; upgrade first, or add --force");
                                }
                                return steps;
                            },
                            keepEmpty);
            untested.forEach(node ->
                    context.warn(node + " has not tested the settings yet; 'quorate doctor' shows if it refuses them"));
        } catch (BadSettingsException e) {
            throw OperationException.conflict(e.getMessage());
        }
        plugins.refresh();
    }

    private String olderNodes() {
        return NodeRelease.of(status).stream()
                .filter(node -> node.online() && !node.name().equals(self))
                .filter(node -> node.version()
                        .map(version -> version.startsWith("0.2."))
                        .orElse(true))
                .map(NodeRelease::name)
                .collect(Collectors.joining(", "));
    }

    private SettingsView view(String pid) throws IOException {
        var notes = new ArrayList<String>();
        for (var scope : Scope.all(tree)) {
            var stored = new StoredSettings(tree, scope, pid);
            if (!scope.node().orElse(self).equals(self) && stored.exists()) {
                try {
                    notes.add("node " + scope.node().orElseThrow() + " has its own values for "
                            + String.join(", ", stored.read().keys()));
                } catch (BadSettingsException | TreeException e) {
                    notes.add(String.valueOf(e.getMessage()));
                }
            }
        }
        if (!olderNodes().isEmpty()) {
            notes.add("the older release on " + olderNodes() + " does not apply the settings in priv; upgrade it");
        }
        return SettingsView.of(pid, self, plugins.state(pid), notes);
    }

    static ProgramResult table(List<SettingsView> result) {
        var table = new Table("PID", "Name", "Bundle", "Notes");
        result.forEach(view -> table.row(
                view.pid() + (view.factory() ? "~NAME" : ""),
                view.name(),
                view.bundle().isEmpty() ? "none describes it" : view.bundle(),
                Integer.toString(view.notes().size())));
        return ProgramResult.of(CommandResult.OK, table.toString(), result);
    }

    static ProgramResult details(SettingsView result) {
        return withNotes(
                result.keys().stream()
                        .map(key -> SettingsCommands.text(key.setting(key.source())))
                        .collect(Collectors.joining()),
                result);
    }

    static ProgramResult values(SettingsView result) {
        var table = new Table("Key", "Value on " + result.node(), "Source");
        result.keys().forEach(key -> table.row(key.key(), key.value(), key.source()));
        return withNotes(table.toString(), result);
    }

    private static ProgramResult withNotes(String text, SettingsView view) {
        var notes = view.notes().stream()
                .map(note -> "note: " + Table.printable(note) + "\n")
                .collect(Collectors.joining());
        return ProgramResult.of(CommandResult.OK, text + notes, view);
    }
}

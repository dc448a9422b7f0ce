package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.input.LimitedInput;
import org.quorate.node.NodeHome;
import org.quorate.settings.replicated.SettingTypes.Described;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.CommandResult;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Shows the settings that bundles describe with Metatype, and changes them on this node. */
@Component(
        service = SettingsCommands.class,
        reference = @Reference(name = "metatype", service = org.osgi.service.metatype.MetaTypeService.class))
@GogoCommand(
        scope = "settings",
        function = {"list", "show", "set", "unset", "__pid", "__key", "__value"})
public final class SettingsCommands {
    /** A PID with settings; {@code FACTORY~NAME} stands for the configurations of a factory. */
    public record Configurable(String pid, String name, String bundle) {}

    /** One key with its active value. The source is {@code default}, {@code node} or {@code cluster}; secrets are masked. */
    public record Setting(
            String key, String value, String source, String defaultValue, String type, String description) {}

    private final SettingTypes types;
    private final NodeSettings node;
    private final LocalSettingsFile file;
    private final PluginSettings plugins;

    /** Called by the component runtime. */
    @Activate
    public SettingsCommands(
            BundleContext context,
            @Reference NodeHome home,
            @Reference ConfigurationAdmin admin,
            @Reference PluginSettings plugins) {
        this.plugins = plugins;
        types = new SettingTypes(context);
        node = new NodeSettings(admin, new BundleDefaults(context));
        file = new LocalSettingsFile(home.etc().resolve("quorate.json"));
    }

    /** Sorted by PID. */
    @Descriptor("Lists the PIDs that have settings")
    public ProgramResult list() throws IOException {
        var rows = configurables();
        var table = new Table("PID", "Name", "Bundle");
        rows.forEach(row -> table.row(row.pid(), row.name(), row.bundle()));
        return ProgramResult.of(CommandResult.OK, table.toString(), rows);
    }

    private List<Configurable> configurables() throws IOException {
        var rows = new ArrayList<Configurable>();
        for (var entry : types.all().entrySet()) {
            var described = entry.getValue();
            var pids = new ArrayList<>(List.of(entry.getKey() + (described.factory() ? "~NAME" : "")));
            pids.addAll(node.ofFactory(entry.getKey()));
            pids.forEach(pid -> rows.add(new Configurable(pid, described.name(), described.bundle())));
        }
        return rows;
    }

    /** In the order of the bundle's description. */
    @Descriptor("Shows the values, defaults and descriptions of a PID's settings")
    public ProgramResult show(@Descriptor("see 'quorate settings list'") String pid)
            throws CommandFailedException, IOException {
        var keys = described(pid).keys();
        var settings = plugins.has(pid) ? ofPlugin(pid, keys) : ofNode(pid, keys);
        return ProgramResult.of(
                CommandResult.OK,
                settings.stream().map(SettingsCommands::text).collect(Collectors.joining()),
                settings);
    }

    private List<Setting> ofPlugin(String pid, List<SettingType> keys) throws IOException {
        var merged = plugins.state(pid).settings();
        return keys.stream()
                .map(type -> SettingsView.Key.of(merged, type))
                .map(key -> key.setting(
                        switch (key.source()) {
                            case "cluster", "node" -> "cluster";
                            case "local" -> "node";
                            default -> "default";
                        }))
                .toList();
    }

    private List<Setting> ofNode(String pid, List<SettingType> keys) throws IOException {
        var active = node.active(pid);
        var own = node.own(pid).orElse(Map.of());
        var defaults = node.defaults().of(pid);
        var settings = new ArrayList<Setting>();
        for (var type : keys) {
            var standard = defaults.getOrDefault(type.key(), type.defaults());
            var local = own.getOrDefault(type.key(), standard);
            var value = active.getOrDefault(type.key(), local);
            var source = differ(value, local) ? "cluster" : differ(value, standard) ? "node" : "default";
            var setting = new Setting(
                    type.key(),
                    type.display(value),
                    source,
                    type.display(standard),
                    type.expected(),
                    type.description());
            settings.add(setting);
        }
        return settings;
    }

    static String text(Setting setting) {
        return Table.printable(setting.key() + " = " + orEmpty(setting.value()) + "  (" + setting.source() + ")") + "\n"
                + (setting.description().isEmpty() ? "" : "    " + Table.printable(setting.description()) + "\n")
                + "    Must be " + setting.type() + ". Default: " + Table.printable(orEmpty(setting.defaultValue()))
                + "\n";
    }

    private static String orEmpty(String text) {
        return text.isEmpty() ? "''" : text;
    }

    private static boolean differ(Object one, Object other) {
        return !SettingType.text(one).equals(SettingType.text(other));
    }

    /** Restarts the component that uses the setting. */
    @Descriptor("Changes a setting on this node, now and in etc/quorate.json")
    @Audited(arguments = 2)
    public String set(
            @Descriptor("see 'quorate settings list'") String pid,
            @Descriptor("see 'quorate settings show'") String key,
            @Descriptor("separate the elements of a list with commas") String value)
            throws CommandFailedException, IOException {
        var type = type(pid, key);
        try {
            return change(pid, type, type.parse(String.valueOf(value)));
        } catch (BadSettingsException e) {
            throw new CommandFailedException("settings of " + pid + ": " + e.getMessage());
        }
    }

    /** Keeps a password out of the command line. */
    @Descriptor("Changes a setting on this node; without VALUE, reads it from standard input")
    @Audited
    public String set(
            CommandSession session,
            @Descriptor("see 'quorate settings list'") String pid,
            @Descriptor("see 'quorate settings show'") String key)
            throws CommandFailedException, IOException {
        type(pid, key);
        var value =
                new BufferedReader(new InputStreamReader(new LimitedInput(session.getKeyboard()), UTF_8)).readLine();
        if (value == null) {
            throw new CommandFailedException(
                    "settings of " + pid + ": " + key + ": give the value as an argument or on standard input");
        }
        return set(pid, key, value);
    }

    /** Restarts the component that uses the setting. */
    @Descriptor("Restores the default of a setting on this node")
    @Audited
    public String unset(
            @Descriptor("see 'quorate settings list'") String pid,
            @Descriptor("see 'quorate settings show'") String key)
            throws CommandFailedException, IOException {
        try {
            return change(pid, type(pid, key), null);
        } catch (BadSettingsException e) {
            throw new CommandFailedException("settings of " + pid + ": " + e.getMessage());
        }
    }

    /** Writes the file first: if that fails, nothing has changed. */
    private synchronized String change(String pid, SettingType type, @Nullable Object value)
            throws BadSettingsException, IOException {
        var text = new StringBuilder(pid + ": " + type.key());
        text.append(value == null ? " has its default again" : " = " + Table.printable(orEmpty(type.display(value))));
        text.append(" on this node");
        try {
            file.put(pid, type.key(), value)
                    .ifPresent(copy -> text.append(
                            "\nthe comments in " + file.file() + " were removed; the previous file is " + copy));
        } catch (IOException e) {
            throw new BadSettingsException(
                    "cannot update " + file.file() + " (" + e.getMessage() + "); check the file and the disk");
        }
        var standard = node.defaults().of(pid).get(type.key());
        synchronized (plugins) {
            boolean replaced = node.setOwn(pid, type.key(), value != null ? value : standard);
            plugins.refresh();
            if (plugins.has(pid)) {
                plugins.state(pid)
                        .settings()
                        .value(type, Layer::isReplicated)
                        .ifPresent(other ->
                                text.append("\nthe value in " + other.layer().place() + " takes precedence"));
            } else if (replaced) {
                text.append("\nthe cluster file system has settings for this PID; a key that it sets takes precedence");
            }
        }
        return text.toString();
    }

    private Described described(String pid) throws CommandFailedException {
        var parts = String.valueOf(pid).split("~", 2);
        var described = types.all().get(parts[0]);
        if (described == null || !described.factory() && parts.length > 1) {
            throw new CommandFailedException(types.absence(parts[0])
                    .orElse("no bundle describes the PID " + pid + "; see 'quorate settings list'"));
        }
        if (described.factory() && (parts.length == 1 || !parts[1].matches("[A-Za-z0-9._-]+"))) {
            throw new CommandFailedException(parts[0] + " is a factory; use " + parts[0]
                    + "~NAME, with letters, digits, '.', '_' and '-' in NAME");
        }
        return described;
    }

    private SettingType type(String pid, String key) throws CommandFailedException {
        var keys = described(pid).keys();
        return keys.stream()
                .filter(type -> SettingType.KEY_ORDER.compare(type.key(), String.valueOf(key)) == 0)
                .findFirst()
                .orElseThrow(() -> new CommandFailedException("settings of " + pid + ": '" + key
                        + "' is unknown; valid keys are "
                        + keys.stream().map(SettingType::key).collect(Collectors.joining(", "))));
    }

    /** Completes a PID. */
    public List<String> __pid(String[] before) throws IOException {
        return configurables().stream().map(Configurable::pid).toList();
    }

    /** Completes a key of the preceding PID. */
    public List<String> __key(String[] before) {
        return keysOf(before[0]).stream().map(SettingType::key).toList();
    }

    /** Completes a value of the preceding PID and key. */
    public List<String> __value(String[] before) {
        return keysOf(before[0]).stream()
                .filter(type -> Objects.equals(type.key(), before[1]))
                .flatMap(type -> (type.type() == Boolean.class ? List.of("true", "false") : type.options()).stream())
                .toList();
    }

    private List<SettingType> keysOf(String pid) {
        var described = types.all().get(pid.split("~", 2)[0]);
        return described == null ? List.of() : described.keys();
    }
}

package org.quorate.ipc.corosync;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.KeyMap;
import org.quorate.input.Excerpt;
import org.quorate.input.LimitedInput;
import org.quorate.ipc.Credentials;
import org.quorate.ipc.SystemAccounts;

/** Decides who may connect: root, the group root, and the users and groups of the {@code uidgid} keys. Thread safe. */
final class Admission {
    /** The prefix of the keys that come from files. */
    static final String CONFIGURED = "uidgid.config.";

    private static final System.Logger LOG = System.getLogger(Admission.class.getName());
    private static final CmapValue ADMITTED = CmapValue.u8(true);

    private final KeyMap map;
    private volatile Map<String, CmapValue> configured = Map.of();

    Admission(KeyMap map) {
        this.map = map;
    }

    /** Reads the {@code uidgid} sections of the configuration, and of the files in a directory. */
    void load(CorosyncConf configuration, Path directory) {
        var keys = new HashMap<String, CmapValue>();
        add(configuration, keys);
        if (Files.isDirectory(directory)) {
            try (var files = Files.list(directory)) {
                files.filter(Files::isRegularFile).sorted().forEach(file -> add(file, keys));
            } catch (IOException | UncheckedIOException e) {
                LOG.log(
                        Level.WARNING,
                        "ipc: cannot read {0} ({1}), so its users are not admitted",
                        directory,
                        e.toString());
            }
        }
        configured = Map.copyOf(keys);
    }

    private static void add(Path file, Map<String, CmapValue> keys) {
        try {
            add(CorosyncConf.parse(LimitedInput.text(file), file.toString()), keys);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "ipc: cannot read {0} ({1}), so its users are not admitted", file, e.toString());
        } catch (ConfigurationException e) {
            LOG.log(
                    Level.WARNING,
                    "ipc: the users of {0} are not admitted: {1}",
                    file,
                    e.problems().getFirst());
        }
    }

    private static void add(CorosyncConf file, Map<String, CmapValue> keys) {
        for (var section : file.sections("uidgid")) {
            for (var entry : section.entries()) {
                var id = switch (entry.key()) {
                    case "uid" -> SystemAccounts.user(entry.value());
                    case "gid" -> SystemAccounts.group(entry.value());
                    default -> OptionalInt.empty();
                };
                if (id.isPresent()) {
                    keys.put(CONFIGURED + entry.key() + "." + Integer.toUnsignedString(id.getAsInt()), ADMITTED);
                } else {
                    LOG.log(
                            Level.WARNING,
                            "ipc: {0}: \"{1}\" has no effect; write uid or gid with a name or number of this machine",
                            file.fileName() + ":" + entry.line(),
                            Excerpt.of(entry.key() + ": " + entry.value(), 80));
                }
            }
        }
    }

    /** Returns the keys that come from files. */
    Map<String, CmapValue> configured() {
        return configured;
    }

    boolean admits(Credentials client) {
        return admits("uid.", client.uid()) || admits("gid.", client.gid());
    }

    private boolean admits(String kind, int id) {
        var name = kind + Integer.toUnsignedString(id);
        return id == 0
                || configured.containsKey(CONFIGURED + name)
                || ADMITTED.equals(map.added().get("uidgid." + name));
    }
}

package org.quorate.storage.operations;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.OperationException;

/** Keeps storage out of the host's own directories, where a mount or an upload could run programs as root, and a snippet could be a secret. */
final class SystemDirectories {
    private static final Pattern SYSTEM = Pattern.compile(
            "(?s)/(home|opt|var|var/lib)?|/(s?bin|boot|dev|etc|lib(32|64|x32)?|proc|root|run|sys|usr|opt/quorate|"
                    + "var/(cache|lock|log|run|spool|lib/(apt|corosync|dpkg|pve-cluster|quorate|systemd)))(/.*)?|.*/\\.[^/]+.*");

    private SystemDirectories() {}

    /** Refuses changes that mount a storage or redirect its content in a system directory, unless the caller is root-equivalent. */
    static void requireOutside(Caller caller, String type, Map<String, String> before, Map<String, String> changes) {
        var after = new HashMap<>(before);
        after.putAll(changes);
        // Such a storage mounts nothing, and keeps its files in subdirectories of its own, such as template/iso.
        boolean plain =
                type.equals("dir") && after.getOrDefault("content-dirs", "").isEmpty();
        if (plain || caller.isRootEquivalent() || directories(before).equals(directories(after))) {
            return;
        }
        for (var directory : directories(after)) {
            if (SYSTEM.matcher(directory).matches()) {
                throw OperationException.forbidden(
                        "only a root-equivalent user may mount storage or use content-dirs in " + directory
                                + "; use a directory below /mnt or /srv");
            }
        }
    }

    /** Leaves {@code ..} in place, which counts as a hidden directory. */
    private static List<String> directories(Map<String, String> keys) {
        var base = keys.getOrDefault("path", "");
        return Stream.concat(Stream.of(""), Values.list(keys.getOrDefault("content-dirs", "")).stream())
                .filter(_ -> !base.isEmpty())
                .map(entry -> Stream.of((base + "/" + entry.substring(entry.indexOf('=') + 1)).split("/"))
                        .filter(name -> !name.isEmpty() && !name.equals("."))
                        .collect(Collectors.joining("/", "/", "")))
                .toList();
    }
}

package org.quorate.cli.client;

import java.util.ListIterator;
import java.util.Set;
import org.quorate.launcher.StartException;

/** The flags of {@code pvecm}. Those shared with Proxmox VE may have a value: {@code --force 1}, {@code --force=0}. */
final class PvecmFlags {
    /** These consume the next argument if it is 0 or 1. */
    private static final Set<String> PROXMOX_FLAGS =
            Set.of("force", "get_migration_ip", "run-command", "silent", "unmerge-known-hosts", "use_ssh");

    /** These never consume the next argument, so that {@code expected --json 1} sets one vote. */
    private static final Set<String> QUORATE_FLAGS = Set.of(
            "dry-run",
            "help",
            "json",
            "keep-guests",
            "long",
            "multicast",
            "no-password-login",
            "verbose",
            "without-device",
            "yes");

    private static final Set<String> ON = Set.of("1", "yes", "true");
    private static final Set<String> OFF = Set.of("0", "no", "false");

    private PvecmFlags() {}

    /** Returns whether the option, named without dashes, is a flag. */
    static boolean has(String name) {
        return PROXMOX_FLAGS.contains(name) || QUORATE_FLAGS.contains(name);
    }

    /**
     * Returns whether the flag is enabled.
     *
     * @param value the attached value including the equals sign, or empty
     * @param arguments the remaining arguments; a value is consumed from them
     */
    static boolean isOn(String name, String value, ListIterator<String> arguments) throws StartException {
        var word = value.isEmpty() ? following(name, arguments) : value.substring(1);
        if (!ON.contains(word) && !OFF.contains(word)) {
            throw StartException.usage("pvecm: --" + name + ": found " + word + ", must be 0 or 1, or omitted");
        }
        return ON.contains(word);
    }

    private static String following(String name, ListIterator<String> arguments) {
        if (PROXMOX_FLAGS.contains(name) && arguments.hasNext()) {
            var next = arguments.next();
            if (next.equals("0") || next.equals("1")) {
                return next;
            }
            arguments.previous();
        }
        return "1";
    }
}

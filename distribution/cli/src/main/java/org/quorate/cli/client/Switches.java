package org.quorate.cli.client;

import java.util.ListIterator;
import java.util.Set;
import org.quorate.launcher.StartException;

/**
 * Options of {@code pvecm} that take no value. Those that Proxmox VE's program has, too, may have one there: {@code --force 1}, {@code
 * --force=0}.
 */
final class Switches {
    /** A word that follows one of these is its value if it is 0 or 1. */
    private static final Set<String> OF_PROXMOX =
            Set.of("force", "get_migration_ip", "run-command", "silent", "unmerge-known-hosts", "use_ssh");

    /** Whatever follows one of these is a word of its own: {@code --json 1} would be half of {@code expected --json 1}. */
    private static final Set<String> OWN =
            Set.of("dry-run", "help", "json", "keep-guests", "long", "multicast", "verbose");

    private static final Set<String> ON = Set.of("1", "yes", "true");
    private static final Set<String> OFF = Set.of("0", "no", "false");

    private Switches() {}

    /** Whether the option is one, its name without dashes. */
    static boolean has(String name) {
        return OF_PROXMOX.contains(name) || OWN.contains(name);
    }

    /**
     * Whether it is on.
     *
     * @param value what stood with it, from the equals sign on, or empty
     * @param words those that follow; a value is taken from them
     */
    static boolean isOn(String name, String value, ListIterator<String> words) throws StartException {
        var word = value.isEmpty() ? following(name, words) : value.substring(1);
        if (!ON.contains(word) && !OFF.contains(word)) {
            throw StartException.usage("pvecm: --" + name + ": found " + word + ", must be 0 or 1, or nothing for 1");
        }
        return ON.contains(word);
    }

    private static String following(String name, ListIterator<String> words) {
        if (OF_PROXMOX.contains(name) && words.hasNext()) {
            var next = words.next();
            if (next.equals("0") || next.equals("1")) {
                return next;
            }
            words.previous();
        }
        return "1";
    }
}

package org.quorate.pve.formats;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes ACL paths that are probably mistakes. */
public final class AclPaths {
    private static final List<String> AREAS = List.of("access", "mapping", "nodes", "pool", "sdn", "storage", "vms");
    private static final Pattern PATH = Pattern.compile("/[^\\s\\p{Z}\\p{C}*,;]*");

    private AclPaths() {}

    /**
     * Returns what is wrong with a normalized path, as the rest of a sentence that begins with the path. A plugin may use a top-level path
     * of its own, so only a near miss of a built-in one is reported.
     */
    public static Optional<String> problem(String path) {
        return problem(path, Set.of());
    }

    /** Also accepts the top-level paths that are named after the areas of these privileges, such as {@code /san} for {@code San.Audit}. */
    public static Optional<String> problem(String path, Set<String> privileges) {
        if (!PATH.matcher(path).matches()) {
            return Optional.of("matches nothing; write an absolute path without wildcards, such as /vms/100"
                    + InvisibleCharacters.hint(path));
        }
        var parts = path.substring(1).split("/", 2);
        boolean isOfPlugin = !Set.of("vm", "sys").contains(parts[0])
                && privileges.stream()
                        .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith(parts[0] + "."));
        if (!isOfPlugin
                && !AREAS.contains(parts[0])
                && Spelling.nearest(parts[0], AREAS).isPresent()) {
            return Optional.of("matches nothing built in" + Spelling.hint(parts[0], AREAS));
        }
        if (parts.length == 2 && parts[0].equals("vms") && !parts[1].matches("[1-9][0-9]{0,8}")) {
            return Optional.of("matches no guest; write /vms/ID with one numeric ID");
        }
        return Optional.empty();
    }
}

package org.quorate.rest.files;

import jakarta.ws.rs.core.SecurityContext;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.tree.RuntimeState;

/** Decides which paths a request may name. */
final class FilePaths {
    static final String AUDIT = "Sys.Audit";

    /** Almost any file can hold a secret, or name a program that runs as root. */
    static final String ROOT_EQUIVALENT = "Permissions.Modify";

    static final String DESCRIPTION = "path in the cluster file system, such as storage.cfg";
    static final String PATTERN = "[^\\x00]*";
    static final String RULE = "a path without NUL characters";
    static final int MAX_CHARS = 4095;
    static final String HISTORY = ".history";

    /** The name of a file's lock contains the path, and a name has at most 255 bytes. */
    private static final int MAX_LOCKED_CHARS = 250;

    private static final Pattern PRIVATE = Pattern.compile("(?s)(priv|nodes/[^/]+/priv)(/.*)?");

    private FilePaths() {}

    /** Returns a path without leading, trailing and repeated slashes; empty for the root. */
    static String clean(String parameter, @Nullable String path) {
        var names = Stream.of(Objects.requireNonNullElse(path, "").split("/"))
                .filter(name -> !name.isEmpty())
                .toList();
        if (names.contains(".") || names.contains("..")) {
            throw ApiException.invalid(parameter, "must not contain . or ..; give the path from the root");
        }
        if (!names.isEmpty() && names.getFirst().equals(HISTORY)) {
            throw ApiException.invalid(
                    parameter, "must not be in " + HISTORY + "; read earlier content with the parameter version");
        }
        return String.join("/", names);
    }

    /** Returns a clean path whose entries the caller may list. */
    static String visible(@Nullable String path, SecurityContext caller) {
        var clean = clean("path", path);
        if (!isVisible(clean, caller)) {
            throw ApiException.forbidden(ROOT_EQUIVALENT + " on /");
        }
        return clean;
    }

    static boolean isVisible(String path, SecurityContext caller) {
        return !PRIVATE.matcher(path).matches() || ((Caller) caller.getUserPrincipal()).isRootEquivalent();
    }

    /** Returns a clean path that these routes may change. */
    static String changeable(String parameter, String path) {
        var clean = clean(parameter, path);
        if (clean.isEmpty() || clean.length() > MAX_LOCKED_CHARS) {
            throw ApiException.invalid(parameter, "must have 1 to " + MAX_LOCKED_CHARS + " characters");
        }
        guard(clean).ifPresent(reason -> {
            throw ApiException.invalid(parameter, reason);
        });
        return clean;
    }

    /** Returns why these routes do not change a path, and the alternative. */
    static Optional<String> guard(String path) {
        if (isWithin(path, "corosync.conf")) {
            return Optional.of("corosync.conf is changed with a plan and a confirmation; use /cluster/config/corosync");
        }
        if (isWithin(path, "ha/fence.cfg")) {
            return Optional.of("ha/fence.cfg is staged, tested and committed; use /cluster/fence/pending");
        }
        if (isWithin(path, "priv/lock")) {
            return Optional.of("priv/lock contains the locks of running operations; a lock expires after 120 seconds");
        }
        return RuntimeState.contains(path)
                ? Optional.of(
                        path
                                + " is runtime state, and a change could let two nodes act at once; use /cluster/ha or /cluster/fence")
                : Optional.empty();
    }

    private static boolean isWithin(String path, String top) {
        return path.equals(top) || path.startsWith(top + "/");
    }
}

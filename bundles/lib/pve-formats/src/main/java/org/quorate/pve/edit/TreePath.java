package org.quorate.pve.edit;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** A path in the cluster file system, as a parameter. It has no leading, trailing or repeated slashes, and is empty for the root. */
public record TreePath(
        @Field(
                value = TreePath.DESCRIPTION,
                pattern = "[^\\x00]*",
                rule = "a path without NUL characters",
                longest = 4095)
        String text) {
    /** The usual description of the parameter. */
    public static final String DESCRIPTION = "path in the cluster file system, such as storage.cfg";

    /** The privilege for the content of files. Almost any file can hold a secret, or name a program that runs as root. */
    public static final String ROOT_EQUIVALENT = "Permissions.Modify";

    /** The directory with the earlier versions. */
    public static final String HISTORY = ".history";

    private static final Pattern PRIVATE = Pattern.compile("(?s)(priv|nodes/[^/]+/priv)(/.*)?");

    /** Removes surplus slashes. */
    public TreePath {
        text = Stream.of(text.split("/")).filter(name -> !name.isEmpty()).collect(Collectors.joining("/"));
    }

    /** Returns the path, and refuses one that could reach a file under a second name. */
    public String direct(String parameter) {
        var names = List.of(text.split("/", -1));
        if (names.contains(".") || names.contains("..")) {
            throw OperationException.invalid(parameter, "must not contain . or ..; give the path from the root");
        }
        if (names.getFirst().equals(HISTORY)) {
            throw OperationException.invalid(
                    parameter, "must not be in " + HISTORY + "; read earlier content with the parameter version");
        }
        return text;
    }

    /** Returns the path, and refuses one whose entries the caller may not list. */
    public String visibleTo(Caller caller) {
        if (!isVisible(direct("path"), caller)) {
            throw OperationException.forbidden(ROOT_EQUIVALENT + " on /");
        }
        return text;
    }

    /** Returns whether the caller may learn that an entry exists. */
    public static boolean isVisible(String path, Caller caller) {
        return !PRIVATE.matcher(path).matches() || caller.isRootEquivalent();
    }
}

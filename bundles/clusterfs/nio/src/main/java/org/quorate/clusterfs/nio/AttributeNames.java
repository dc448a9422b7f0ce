package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Attributes by name: {@code size}, {@code basic:*}, {@code posix:permissions,owner}. */
final class AttributeNames {
    static final Set<String> VIEWS = Set.of("basic", "owner", "posix");

    private static final Map<String, Function<TreeAttributes, Object>> BASIC = Map.of(
            "lastModifiedTime", TreeAttributes::lastModifiedTime,
            "lastAccessTime", TreeAttributes::lastAccessTime,
            "creationTime", TreeAttributes::creationTime,
            "size", TreeAttributes::size,
            "isRegularFile", TreeAttributes::isRegularFile,
            "isDirectory", TreeAttributes::isDirectory,
            "isSymbolicLink", TreeAttributes::isSymbolicLink,
            "isOther", TreeAttributes::isOther,
            "fileKey", TreeAttributes::fileKey);
    private static final Map<String, Function<TreeAttributes, Object>> OWNER = Map.of("owner", TreeAttributes::owner);
    private static final Map<String, Function<TreeAttributes, Object>> POSIX =
            Map.of("permissions", TreeAttributes::permissions, "group", TreeAttributes::group);

    private AttributeNames() {}

    static Map<String, Object> read(String text, TreeAttributes attributes) {
        var known = ofView(view(text));
        var names = text.substring(text.indexOf(':') + 1).split(",");
        var read = new LinkedHashMap<String, Object>();
        for (var name : names) {
            if (name.equals("*")) {
                known.forEach((each, value) -> read.put(each, value.apply(attributes)));
                continue;
            }
            var value = known.get(name);
            if (value == null) {
                throw unknown(name, known);
            }
            read.put(name, value.apply(attributes));
        }
        return read;
    }

    static void set(String text, @Nullable Object value, PosixFileAttributeView view) throws IOException {
        var known = ofView(view(text));
        var name = text.substring(text.indexOf(':') + 1);
        if (!known.containsKey(name)) {
            throw unknown(name, known);
        }
        switch (name) {
            case "lastModifiedTime" -> view.setTimes((FileTime) value, null, null);
            case "lastAccessTime" -> view.setTimes(null, (FileTime) value, null);
            case "creationTime" -> view.setTimes(null, null, (FileTime) value);
            case "owner" -> view.setOwner((UserPrincipal) value);
            case "group" -> view.setGroup((GroupPrincipal) value);
            case "permissions" ->
                view.setPermissions(Objects.requireNonNull((Set<?>) value, name).stream()
                        .map(PosixFilePermission.class::cast)
                        .collect(Collectors.toSet()));
            default -> throw new IllegalArgumentException("attribute '" + name + "' cannot be set");
        }
    }

    private static String view(String text) {
        int colon = text.indexOf(':');
        return colon < 0 ? "basic" : text.substring(0, colon);
    }

    private static Map<String, Function<TreeAttributes, Object>> ofView(String view) {
        return switch (view) {
            case "basic" -> BASIC;
            case "owner" -> OWNER;
            case "posix" -> {
                var all = new LinkedHashMap<>(BASIC);
                all.putAll(OWNER);
                all.putAll(POSIX);
                yield all;
            }
            default ->
                throw new UnsupportedOperationException("unknown view '" + view + "'; available views: " + VIEWS);
        };
    }

    private static IllegalArgumentException unknown(String name, Map<String, ?> known) {
        return new IllegalArgumentException(
                "unknown attribute '" + name + "'; available attributes: " + known.keySet());
    }
}

package org.quorate.pve.formats;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** One storage of a {@link StorageConfig}, with the defaults of its type. */
public record StorageDefinition(Section section) {
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#");
    private static final Map<String, String> DIRECTORIES = Map.of(
            "images",
            "images",
            "rootdir",
            "images",
            "iso",
            "template/iso",
            "vztmpl",
            "template/cache",
            "backup",
            "dump",
            "snippets",
            "snippets",
            "import",
            "import");

    /** Returns the storage ID. */
    public String id() {
        return section.name();
    }

    /** Returns the name of the type, which may be unknown. */
    public String type() {
        return section.type();
    }

    private StorageType rules() {
        return StorageType.of(type());
    }

    /** Returns whether a comment follows the value of a key. The format has no such comments, so it is part of the value. */
    public boolean hasTrailingComment(String key) {
        return COMMENT.matcher(section.properties().getOrDefault(key, "")).find();
    }

    /** The words of a comment must not become nodes or content types. */
    private Section withoutComments() {
        if (section.properties().values().stream().noneMatch(value -> value.contains("#"))) {
            return section;
        }
        var values = new TreeMap<>(section.properties());
        values.replaceAll((_, value) -> COMMENT.split(value, 2)[0].strip());
        return new Section(section.line(), type(), id(), values, section.keyLines());
    }

    /** Returns the nodes to which the storage is limited; empty for all nodes. */
    public List<String> nodes() {
        return withoutComments().list("nodes");
    }

    /** Returns the content types, sorted. */
    public List<String> content() {
        if (!section.properties().containsKey("content")) {
            return rules().defaultContent();
        }
        return withoutComments().list("content").stream().distinct().sorted().toList();
    }

    /** Returns whether all nodes see the same data. */
    public boolean isShared() {
        return rules().shared() || withoutComments().isSet("shared");
    }

    /** Returns whether the storage is enabled on a node. */
    public boolean isOn(String node) {
        return withoutComments().isOn(node);
    }

    /** Returns the directory of a file storage; empty for other types, and if {@code path} is missing or invalid. */
    public Optional<String> path() {
        if (!rules().files()) {
            return Optional.empty();
        }
        if (rules().shared() && !section.properties().containsKey("path")) {
            return Optional.of("/mnt/pve/" + id());
        }
        return Optional.ofNullable(rules().keys().typed(section.properties()).get("path"))
                .map(Object::toString);
    }

    /** Returns the directory that must be a mount point for the storage to be active, if there is one. */
    public Optional<String> mountPoint() {
        var stated = section.properties().getOrDefault("is_mountpoint", "0");
        if (stated.startsWith("/")) {
            return Optional.of(stated);
        }
        return rules().shared() || Values.bool(stated).orElse(true) ? path() : Optional.empty();
    }

    /** Returns the directory of a content type below {@link #path}, which {@code content-dirs} can override. */
    public Optional<String> directory(String content) {
        var key = (content.equals("rootdir") ? "images" : content) + "=";
        return section.list("content-dirs").stream()
                .filter(entry -> entry.startsWith(key))
                .map(entry -> entry.substring(key.length()).replaceFirst("^/+", ""))
                .findFirst()
                .or(() -> Optional.ofNullable(DIRECTORIES.get(content)));
    }

    /** Returns the keys with the types and defaults of the API. Unknown keys are strings. A password is never included. */
    public Map<String, Object> values() {
        var values = new TreeMap<>(rules().keys().typed(section.properties()));
        values.remove("password");
        values.put("content", String.join(",", content()));
        values.computeIfPresent("nodes", (_, _) -> String.join(",", nodes()));
        path().ifPresent(path -> values.put("path", path));
        if (isShared()) {
            values.put("shared", 1L);
        }
        return values;
    }
}

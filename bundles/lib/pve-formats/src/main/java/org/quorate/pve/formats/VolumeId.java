package org.quorate.pve.formats;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ID of a volume, such as {@code local:100/vm-100-disk-0.qcow2} or {@code local:iso/debian.iso}.
 *
 * @param storage the storage ID
 * @param name the text after the colon
 */
public record VolumeId(String storage, String name) {
    private static final Pattern STORAGE = Pattern.compile(StorageConfig.ID);
    private static final Pattern DISK = Pattern.compile("(?:[0-9]+/base-[^/]+/)?([0-9]{1,9})/[^/]+");
    private static final Pattern BLOCK =
            Pattern.compile("(?:base-[^/]+/)?(?:vm|base|subvol|basevol)-([0-9]{1,9})-[^/]+");
    private static final Pattern BACKUP = Pattern.compile("backup/vzdump-(?:qemu|lxc|openvz)-([0-9]{1,9})-[^/]+");

    /** The file names that are volumes, by the first part of a volume's name. The group is the format. */
    private static final Map<String, Pattern> FORMATS = Map.of(
            "iso", Pattern.compile("(?i).+\\.(iso|img)"),
            "vztmpl", Pattern.compile("(?i).+\\.(tar(?:\\.(?:gz|xz|zst|bz2))?)"),
            "backup", Pattern.compile(".+\\.(qva|tgz|(?:tar|vma)(?:\\.(?:gz|lzo|zst|bz2))?)"),
            "import", Pattern.compile(".+\\.(ova|ovf|qcow2|raw|vmdk)"));

    private static final Pattern DISK_FORMAT = Pattern.compile(".+\\.(raw|qcow2|vmdk|subvol)");

    /** Parses {@code STORAGE:NAME}. Returns empty for anything else, such as {@code none} or the path of a bind mount. */
    public static Optional<VolumeId> parse(String text) {
        var parts = text.split(":", 2);
        return parts.length == 2 && STORAGE.matcher(parts[0]).matches() && !parts[1].isEmpty()
                ? Optional.of(new VolumeId(parts[0], parts[1]))
                : Optional.empty();
    }

    /** Resolves an ID, or the name after its colon, on a storage. Returns empty for an ID of another storage. */
    public static Optional<VolumeId> on(String storage, String text) {
        return Optional.of(parse(text).orElse(new VolumeId(storage, text)))
                .filter(id -> id.storage().equals(storage));
    }

    /** Returns the guest that owns a disk, or that a backup was taken of. */
    public Optional<Long> owner() {
        return Stream.of(DISK, BLOCK, BACKUP)
                .map(pattern -> pattern.matcher(name))
                .filter(matcher -> matcher.matches())
                .map(matcher -> Long.valueOf(matcher.group(1)))
                .findFirst();
    }

    /** Returns the format of a volume on a file storage, as the API names it; empty if such a file is not a volume. */
    public Optional<String> format() {
        var kind = name.split("/", 2)[0];
        if (kind.equals("snippets")) {
            return Optional.of("snippet");
        }
        var extension = FORMATS.getOrDefault(kind, DISK_FORMAT).matcher(name);
        if (!extension.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (kind) {
                    case "iso" -> "iso";
                    case "vztmpl" -> extension.group(1).toLowerCase(Locale.ROOT).replace("tar.", "t");
                    default -> extension.group(1);
                });
    }

    /** Returns {@code STORAGE:NAME}. */
    @Override
    public String toString() {
        return storage + ":" + name;
    }
}

package org.quorate.pve.formats;

import static org.quorate.pve.formats.ValueType.BOOLEAN;
import static org.quorate.pve.formats.ValueType.INTEGER;
import static org.quorate.pve.formats.ValueType.STRING;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A type of storage that Proxmox VE defines.
 *
 * @param keys the keys of its section
 * @param defaultContent the content types of a section without {@code content}
 * @param shared whether all nodes always see the same data
 * @param files whether volumes are files below a directory
 */
public record StorageType(KeySchema keys, List<String> defaultContent, boolean shared, boolean files) {
    private static final String ANY = "backup images import iso rootdir snippets vztmpl";
    private static final String NO_DISKS = "backup import iso snippets vztmpl";
    private static final String DISKS = "images rootdir";
    private static final String IMAGES = "images";
    private static final String BACKUP = "backup";
    private static final ValueType PATH = ValueType.matching("/[^\\x00]*", "an absolute path");
    private static final ValueType NAME = ValueType.matching(".+", "a name or address");

    private static final KeySchema COMMON = KeySchema.EMPTY
            .optional(ValueType.LIST, "nodes")
            .optional(BOOLEAN, "disable", "shared")
            .optional(STRING, "bwlimit");
    private static final KeySchema BACKUPS = COMMON.optional(Retention.TYPE.asString(), Retention.KEY)
            .optional(INTEGER, "maxfiles")
            .optional(ValueType.integer(-1, Long.MAX_VALUE), "max-protected-backups");
    private static final KeySchema FILES = BACKUPS.optional(PATH, "path")
            .optional(STRING, "content-dirs", "preallocation")
            .optional(ValueType.matching("raw|qcow2|vmdk|subvol", "raw, qcow2, vmdk or subvol"), "format")
            .optional(BOOLEAN, "mkdir", "create-base-path", "create-subdirs", "snapshot-as-volume-chain");
    private static final KeySchema DIRECTORY = FILES.required(PATH, "path")
            .optional(
                    ValueType.matching("/[^\\x00]*|(?i)|0|1|on|off|yes|no|true|false", "0, 1 or an absolute path"),
                    "is_mountpoint");
    private static final KeySchema CEPH = COMMON.optional(STRING, "monhost", "username", "authsupported");
    private static final KeySchema ISCSI = COMMON.required(NAME, "portal", "target");

    private static final Map<String, StorageType> TYPES = Map.ofEntries(
            local("dir", DIRECTORY, ANY, DISKS, true),
            local("btrfs", DIRECTORY.optional(BOOLEAN, "nocow"), ANY, DISKS, true),
            local(
                    "lvm",
                    COMMON.required(NAME, "vgname")
                            .optional(STRING, "base", "saferemove_throughput")
                            .optional(INTEGER, "saferemove-stepsize")
                            .optional(BOOLEAN, "saferemove", "tagged_only", "snapshot-as-volume-chain"),
                    DISKS,
                    IMAGES,
                    false),
            local("lvmthin", COMMON.required(NAME, "vgname", "thinpool"), DISKS, DISKS, false),
            local(
                    "zfspool",
                    COMMON.required(NAME, "pool")
                            .optional(STRING, "blocksize", "mountpoint")
                            .optional(BOOLEAN, "sparse"),
                    DISKS,
                    DISKS,
                    false),
            shared(
                    "nfs",
                    FILES.required(NAME, "server").required(PATH, "export").optional(STRING, "options"),
                    ANY,
                    IMAGES,
                    true),
            shared(
                    "cifs",
                    FILES.required(NAME, "server", "share")
                            .optional(STRING, "username", "domain", "subdir", "smbversion", "options"),
                    ANY,
                    IMAGES,
                    true),
            shared(
                    "glusterfs",
                    FILES.required(NAME, "volume").optional(STRING, "server", "server2", "transport"),
                    ANY,
                    IMAGES,
                    true),
            shared(
                    "cephfs",
                    FILES.optional(STRING, "monhost", "username", "subdir", "options", "fs-name")
                            .optional(BOOLEAN, "fuse"),
                    NO_DISKS,
                    BACKUP,
                    true),
            // External plugins provide this type and add their own keys.
            shared(
                    "drbd",
                    COMMON.optional(ValueType.integer(1, 16), "redundancy").open(),
                    DISKS,
                    IMAGES,
                    false),
            shared(
                    "rbd",
                    CEPH.optional(STRING, "pool", "data-pool", "namespace").optional(BOOLEAN, "krbd"),
                    DISKS,
                    IMAGES,
                    false),
            shared("iscsi", ISCSI, IMAGES, IMAGES, false),
            shared("iscsidirect", ISCSI, IMAGES, IMAGES, false),
            shared(
                    "zfs",
                    ISCSI.required(NAME, "pool", "iscsiprovider")
                            .optional(STRING, "blocksize", "comstar_hg", "comstar_tg", "lio_tpg", "zfs-base-path")
                            .optional(BOOLEAN, "sparse", "nowritecache"),
                    IMAGES,
                    IMAGES,
                    false),
            shared(
                    "pbs",
                    BACKUPS.required(NAME, "server", "datastore")
                            .optional(STRING, "username", "namespace", "fingerprint", "encryption-key", "master-pubkey")
                            .optional(ValueType.integer(1, 65_535), "port"),
                    BACKUP,
                    BACKUP,
                    false),
            local(
                    "esxi",
                    COMMON.required(NAME, "server")
                            .optional(STRING, "username")
                            .optional(BOOLEAN, "skip-cert-verification")
                            .optional(ValueType.integer(1, 65_535), "port"),
                    "import",
                    "import",
                    false));

    /** The keys of all types. */
    public static final SectionSchema SCHEMA = new SectionSchema(TYPES.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, type -> type.getValue().keys())));

    /** Copies the list. */
    public StorageType {
        defaultContent = List.copyOf(defaultContent);
    }

    /** Returns the type with a name. An unknown type, such as that of a plugin, has the common keys and accepts any other. */
    public static StorageType of(String name) {
        var known = TYPES.get(name);
        return known != null ? known : new StorageType(withContent(COMMON, ANY).open(), List.of(IMAGES), false, false);
    }

    private static Map.Entry<String, StorageType> local(
            String name, KeySchema keys, String content, String defaults, boolean files) {
        return Map.entry(name, new StorageType(withContent(keys, content), Values.list(defaults), false, files));
    }

    private static Map.Entry<String, StorageType> shared(
            String name, KeySchema keys, String content, String defaults, boolean files) {
        return Map.entry(name, new StorageType(withContent(keys, content), Values.list(defaults), true, files));
    }

    private static KeySchema withContent(KeySchema keys, String content) {
        return keys.optional(
                ValueType.list(ValueType.oneOf(Values.list(content + " none").toArray(String[]::new))), "content");
    }
}

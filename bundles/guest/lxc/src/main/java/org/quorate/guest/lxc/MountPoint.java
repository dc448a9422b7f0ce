package org.quorate.guest.lxc;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.pve.formats.PropertyString;

/**
 * The value of {@code rootfs} or {@code mpN}.
 *
 * @param path the absolute, normalized path in the container
 * @param options the mount options, without {@code ro}
 */
record MountPoint(String key, String volume, Path path, boolean readOnly, List<String> options) {
    private static final Set<String> OPTIONAL =
            Set.of("size", "ro", "mountoptions", "acl", "quota", "keepattrs", "backup", "replicate", "shared");
    private static final PropertyString ROOT = new PropertyString("volume", Set.of("volume"), OPTIONAL);
    private static final PropertyString OTHER = new PropertyString("volume", Set.of("volume", "mp"), OPTIONAL);

    static MountPoint parse(String key, String text) throws SettingException {
        boolean root = key.equals("rootfs");
        var values = Syntax.properties(root ? ROOT : OTHER, text);
        Syntax.refuse(values, "quota", "keepattrs");
        if (!Syntax.flag("acl", values.getOrDefault("acl", "1"))) {
            throw Syntax.unsupported("acl=0");
        }
        var options = Syntax.list(values.getOrDefault("mountoptions", ""));
        for (var option : options) {
            Syntax.oneOf("mountoptions", option, "discard", "lazytime", "noatime", "nodev", "noexec", "nosuid");
        }
        var path = root ? Path.of("/") : path(values.getOrDefault("mp", ""));
        return new MountPoint(key, values.getOrDefault("volume", ""), path, Syntax.flag(values, "ro"), options);
    }

    private static Path path(String text) throws SettingException {
        var path = Path.of("/" + Syntax.matching("mp", text, "[ -~]{1,1024}", "a path of printable ASCII characters"));
        for (var name : path) {
            if (name.toString().equals("..") || name.toString().equals(".")) {
                throw new SettingException("mp must not contain . or ..; give the full path in the container");
            }
        }
        if (path.getNameCount() == 0 || Stream.of("/dev", "/proc", "/sys").anyMatch(path::startsWith)) {
            throw new SettingException("mp must not be /, or be in /dev, /proc or /sys; choose another path");
        }
        return path;
    }

    boolean isRoot() {
        return key.equals("rootfs");
    }

    /** Returns whether the volume is a directory, file or device of the host instead of a storage's volume. */
    boolean isHostPath() {
        return volume.startsWith("/");
    }

    /** Returns whether other containers may change the volume while this one starts. */
    boolean isBindMount() {
        return !isRoot() && isHostPath() && !volume.startsWith("/dev/");
    }
}

package org.quorate.support;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The address of a Ceph image. Its volume has no file: the path is a name in the syntax of QEMU, without secrets.
 *
 * @param namespace empty for the pool's default namespace
 * @param conf the local {@code ceph.conf}, which names the monitors and the keyring
 */
public record RbdImage(String pool, String namespace, String image, String user, String conf) {
    private static final Pattern NAME = Pattern.compile("rbd:([^/:]+)/(?:([^/:]+)/)?([^/:]+):id=([^:]+):conf=(.+)");

    /** Parses the path of a volume; empty for a file or a device. */
    public static Optional<RbdImage> of(Path path) {
        var name = NAME.matcher(path.toString());
        return name.matches()
                ? Optional.of(new RbdImage(
                        name.group(1),
                        Objects.requireNonNullElse(name.group(2), ""),
                        name.group(3),
                        name.group(4),
                        name.group(5).replaceAll("\\\\(.)", "$1")))
                : Optional.empty();
    }

    /** Returns the argument for {@code qemu-img} that names the path of any volume. */
    public static String argument(Path path) {
        return (of(path).isPresent() ? path : path.toAbsolutePath()).toString();
    }

    /** Returns the name that {@code rbd} uses. */
    public String spec() {
        return pool + "/" + (namespace.isEmpty() ? "" : namespace + "/") + image;
    }

    /** Returns the path of the volume. */
    public Path path() {
        return Path.of("rbd:" + spec() + ":id=" + user + ":conf=" + conf.replaceAll("[\\\\:]", "\\\\$0"));
    }

    /** Returns the options of QEMU's block node. */
    public Map<String, String> options() {
        return new TreeMap<>(Map.of(
                "driver", "rbd", "pool", pool, "namespace", namespace, "image", image, "user", user, "conf", conf));
    }
}

package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Unpacks the tar archive of an operating system. tar runs in a chroot that contains only the container's volumes and a read-only view
 * of the host's programs, so no entry of the archive can reach another file.
 */
final class Template {
    private static final Duration TIMEOUT = Duration.ofHours(2);

    /** The options of tar by the first bytes of the archive. */
    private static final Map<String, String> COMPRESSIONS =
            Map.of("1f8b", "--gzip", "fd377a585a00", "--xz", "28b52ffd", "--zstd", "425a68", "--bzip2");

    private Template() {}

    /** Unpacks an archive into the root that is mounted in the namespace. */
    static void unpack(Path archive, MountNamespace namespace, IdMap ids) throws IOException, InterruptedException {
        var compression = compression(archive);
        providePrograms(namespace);
        var command = new ArrayList<String>();
        if (!ids.isPrivileged()) {
            command.add("lxc-usernsexec");
            ids.ranges().forEach(range -> command.addAll(List.of("-m", range.format(":"))));
            command.add("--");
        }
        command.addAll(List.of(
                "chroot",
                MountNamespace.STAGE.toString(),
                "tar",
                "--extract",
                "--file=-",
                "--directory=/" + MountNamespace.ROOT.getFileName()));
        command.addAll(List.of(
                "--numeric-owner",
                "--same-owner",
                "--same-permissions",
                "--acls",
                "--xattrs",
                "--xattrs-include=user.*",
                "--xattrs-include=security.capability",
                "--warning=no-timestamp",
                "--warning=no-unknown-keyword"));
        // LXC provides /dev, and a user namespace cannot create devices.
        command.addAll(List.of("--anchored", "--exclude=./dev/*", "--exclude=dev/*"));
        command.addAll(compression);
        namespace.programs().run(TIMEOUT, archive, command);
    }

    private static List<String> compression(Path archive) throws IOException {
        try (var stream = Files.newInputStream(archive)) {
            var magic = HexFormat.of().formatHex(stream.readNBytes(6));
            return COMPRESSIONS.entrySet().stream()
                    .filter(entry -> magic.startsWith(entry.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
        }
    }

    private static void providePrograms(MountNamespace namespace) throws IOException, InterruptedException {
        for (var name : List.of("usr", "bin", "lib", "lib64")) {
            var source = Path.of("/", name);
            var target = MountNamespace.STAGE.resolve(name);
            if (Files.isSymbolicLink(source)) {
                Files.createSymbolicLink(namespace.resolve(target), Files.readSymbolicLink(source));
            } else if (Files.isDirectory(source)) {
                Files.createDirectory(namespace.resolve(target));
                namespace.bind(source, target, List.of("ro"));
            }
        }
    }
}

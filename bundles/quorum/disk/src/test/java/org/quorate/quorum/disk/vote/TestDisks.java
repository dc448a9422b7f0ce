package org.quorate.quorum.disk.vote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.quorum.disk.io.BlockDevice;

/** Directories in place of {@code /dev} and {@code /sys/class/block}, with regular files as devices. */
record TestDisks(Path root) {
    static final DiskHeader HEADER = new DiskHeader(new UUID(1, 2), "q", "shop");

    /** Returns a cluster of two nodes with this content of the section {@code quorum}. */
    static ClusterConfig cluster(String quorum) throws ConfigurationException {
        var node = "node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: 192.0.2.%1$d\n}\n";
        return ClusterConfig.parse(
                "totem {\nversion: 2\ncluster_name: shop\n}\nnodelist {\n" + node.formatted(1) + node.formatted(2)
                        + "}\nquorum {\nprovider: corosync_votequorum\n" + quorum + "\n}\n",
                "corosync.conf");
    }

    static DiskSettings settings(int self, int timeoutMillis, String disk) throws ConfigurationException {
        var device = "device {\nmodel: disk\nvotes: 1\ntimeout: %d\ndisk {\n%s\n}\n}".formatted(timeoutMillis, disk);
        return DiskSettings.of(cluster(device), self).orElseThrow();
    }

    DiskFinder finder(BlockDevice.Opener opener) {
        return new DiskFinder(opener, root.resolve("class"), root.resolve("dev"));
    }

    /** Creates an empty device. A name such as {@code sda/sda1} creates a partition. */
    Path attach(String name) throws IOException {
        var entry = Files.createDirectories(root.resolve("devices").resolve(name));
        if (name.contains("/")) {
            Files.createFile(entry.resolve("partition"));
        }
        Files.createSymbolicLink(Files.createDirectories(root.resolve("class")).resolve(entry.getFileName()), entry);
        return Files.write(
                Files.createDirectories(root.resolve("dev")).resolve(entry.getFileName()), new byte[3 << 20]);
    }

    Path attach(String name, DiskHeader header) throws IOException {
        var path = attach(name);
        try (var device = BlockDevice.open(path)) {
            header.write(device);
        }
        return path;
    }

    /** Records that one device is built on another. */
    void stack(String upper, String lower) throws IOException {
        link(upper, "slaves", lower);
        link(lower, "holders", upper);
    }

    private void link(String from, String directory, String to) throws IOException {
        var entries = root.resolve("class");
        Files.createSymbolicLink(
                Files.createDirectories(entries.resolve(from).resolve(directory))
                        .resolve(to),
                entries.resolve(to));
    }
}

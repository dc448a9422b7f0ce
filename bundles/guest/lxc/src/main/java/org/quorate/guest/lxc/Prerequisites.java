package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that the machine can run containers, so that the operator gets a remedy instead of LXC's log. */
final class Prerequisites {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The Debian packages by a program that they contain. */
    private static final List<Map.Entry<String, String>> PACKAGES = List.of(
            Map.entry("lxc-start", "lxc"),
            Map.entry("nsenter", "util-linux"),
            Map.entry("mount", "mount"),
            Map.entry("mkfs.ext4", "e2fsprogs"),
            Map.entry("ip", "iproute2"));

    private Prerequisites() {}

    /** Returns what the machine lacks. Starts no process. */
    static Optional<String> missing() {
        for (var program : PACKAGES) {
            if (HostTools.find(program.getKey()).isEmpty()) {
                return Optional.of(program.getKey() + " is not installed; install the package " + program.getValue());
            }
        }
        if (!Files.isDirectory(MountNamespace.STAGE)) {
            return Optional.of("the directory " + MountNamespace.STAGE
                    + " does not exist; create it or reinstall the package lxc");
        }
        if (KernelFiles.sum(KernelFiles.read(Path.of("/proc/self/status")), "^Uid:\\s+\\d+\\s+(\\d+)")
                        .orElse(-1L)
                != 0) {
            return Optional.of("containers need root privileges; run the node as root");
        }
        return Optional.empty();
    }

    /** Checks the delegation of IDs, on which LXC insists if {@code newuidmap} is installed. */
    static void checkIds(IdMap ids, MountNamespace namespace) throws IOException {
        if (HostTools.find("newuidmap").isEmpty()) {
            return;
        }
        for (var range : ids.ranges()) {
            var file = Path.of("/etc/sub" + range.kind() + "id");
            if (!range.isDelegated(
                    KernelFiles.read(namespace.resolve(file)).lines().toList())) {
                throw new IOException("the container's IDs are not delegated to root; add the line root:" + range.host()
                        + ":" + range.count() + " to /etc/subuid and /etc/subgid");
            }
        }
    }

    /** Checks that the bridges exist, and that none would ignore a VLAN tag. */
    static void checkBridges(List<NetworkDevice> networks, HostTools programs)
            throws IOException, InterruptedException {
        for (var network : networks) {
            if (network.bridge().isEmpty()) {
                continue;
            }
            var subject = "net" + network.index() + ": bridge " + network.bridge();
            String details;
            try {
                details = programs.run(TIMEOUT, "ip", "-details", "-oneline", "link", "show", "dev", network.bridge());
            } catch (IOException e) {
                throw new IOException(
                        subject + " is not available (" + e.getMessage() + "); create it or choose another", e);
            }
            if (network.firewall() && !details.contains(" bridge forward_delay ")) {
                throw new IOException(
                        subject + " is not a Linux bridge, so it cannot be filtered; choose another or set firewall=0");
            }
            if (network.tag() != 0 && !details.contains(" vlan_filtering 1 ")) {
                throw new IOException(subject + " is not VLAN aware; enable vlan_filtering on it or remove tag");
            }
        }
    }
}

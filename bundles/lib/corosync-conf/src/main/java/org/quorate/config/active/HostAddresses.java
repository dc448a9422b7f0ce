package org.quorate.config.active;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.node.mode.PassiveMode;

/** The addresses of this machine's short host name. Thread safe. */
final class HostAddresses {
    private final NameResolver resolver;
    private final LocalAddresses machine;
    private volatile List<InetAddress> resolved = List.of();

    HostAddresses(NameResolver resolver, LocalAddresses machine) {
        this.resolver = resolver;
        this.machine = machine;
    }

    static HostAddresses system() {
        return new HostAddresses(NameResolver.system(), LocalAddresses.system());
    }

    /** Resolves this machine's name, which may block. */
    void resolve() {
        try {
            // The JDK reports only a name that resolves.
            resolve(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException _) {
            resolved = List.of();
        }
    }

    /** Keeps the previous result if the name does not resolve, because the name server may be down. */
    void resolve(String hostName) {
        var found = resolver.resolve(hostName.split("\\.", 2)[0]);
        if (!found.isEmpty()) {
            resolved = found;
        }
    }

    /**
     * Returns the first address that this machine has now, and that other machines can reach. Below Proxmox VE, returns the first that
     * is not loopback, as pmxcfs does: the node may start before the interface is up.
     */
    Optional<InetAddress> usable() {
        if (PassiveMode.isBelowProxmox()) {
            return resolved.stream()
                    .filter(address -> !address.isLoopbackAddress())
                    .findFirst();
        }
        return resolved.stream()
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .filter(machine::contains)
                .findFirst();
    }

    /** Returns whether the host name identifies a node. A cluster on loopback addresses shares one machine, and so its host name. */
    static boolean appliesTo(InetAddress firstLink) {
        return !firstLink.isLoopbackAddress() || PassiveMode.isBelowProxmox();
    }

    /** Returns the management address of a node. */
    InetAddress management(InetAddress firstLink) {
        return appliesTo(firstLink) ? usable().orElse(firstLink) : firstLink;
    }
}

package org.quorate.guest.lxc;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.quorate.filter.Firewall;
import org.quorate.filter.GuestPort;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Loads the firewall rules of a container before its interfaces exist. Either service may be absent. */
record GuestFirewall(@Nullable Firewall firewall, @Nullable ClusterTree tree) {
    /**
     * Chooses the host's interface name, and a missing MAC address, for the devices with {@code firewall=1}. The name is random like LXC's
     * own, because the interface of the last start may still exist.
     */
    static List<GuestPort> ports(long guest, List<NetworkDevice> networks) {
        int random = ThreadLocalRandom.current().nextInt();
        return networks.stream()
                .filter(NetworkDevice::firewall)
                .map(network -> new GuestPort(
                        network.index(),
                        "veth%08x%03d".formatted(random, network.index()),
                        network.hwaddr().isEmpty()
                                ? "02%08x%02x".formatted(guest, network.index()).replaceAll("..(?!$)", "$0:")
                                : network.hwaddr(),
                        network.ips().stream()
                                .filter(NetworkDevice.Ip::isStatic)
                                .map(ip -> ip.address().split("/", 2)[0])
                                .toList()))
                .toList();
    }

    /** Fails if the container relies on rules that this node cannot load. */
    void attach(long guest, List<GuestPort> ports) throws IOException, InterruptedException {
        var file = FirewallFile.ofGuest(guest);
        if (firewall != null) {
            firewall.attach(guest, ports);
        } else if (!ports.isEmpty() && mayEnable(file) && mayEnable(FirewallFile.CLUSTER)) {
            throw new IOException("net" + ports.getFirst().index() + " has firewall=1, but the rules of " + file
                    + " cannot be loaded: the bundle org.quorate.firewall is not running on this node; start it,"
                    + " or set firewall=0 to run the guest unfiltered");
        }
    }

    private boolean mayEnable(String file) throws IOException {
        if (tree == null) {
            throw new IOException("cannot read " + file + ": the cluster file system is not available; try again");
        }
        try {
            return FirewallFile.mayEnable(tree.content(file));
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT) {
                return false;
            }
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}

package org.quorate.pve.edit;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.filter.Firewall;
import org.quorate.filter.GuestPort;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Loads the firewall rules of a guest before its interfaces exist. Either service may be absent. */
public record GuestFirewall(
        @Nullable Firewall firewall, @Nullable ClusterTree tree) {

    /** Fails if the guest relies on rules that this node cannot load. */
    public void attach(long guest, List<GuestPort> ports) throws IOException, InterruptedException {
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

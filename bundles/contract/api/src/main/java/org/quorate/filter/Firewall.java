package org.quorate.filter;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/** The packet filter of this node. An OSGi service, which exists while the firewall bundle runs; thread safe. */
@ProviderType
public interface Firewall {
    /** Returns what this node enforces. Reads only memory. */
    FirewallStatus status();

    /** Returns the nftables script for the current files and the guests of this node, whether or not the node enforces it. */
    String compile() throws IOException;

    /** Returns the invalid and ineffective lines of cluster.fw, this node's host.fw and the files of all guests. */
    List<FirewallProblem> problems() throws IOException;

    /**
     * Returns the problems that a file would have with this content, given the current cluster.fw.
     *
     * @param path of cluster.fw, of any node's host.fw, or of a guest's file
     */
    List<FirewallProblem> check(String path, String content) throws IOException;

    /** Returns the traffic that each macro matches, such as {@code udp/53, tcp/53}, ordered by name. */
    Map<String, String> macros();

    /**
     * Applies the current files now, even if they were reverted before.
     *
     * @param force whether to keep them even if they lock out the administrators or a peer is lost
     * @throws IOException if the node does not enforce the firewall, or the rules were not loaded
     */
    void apply(boolean force) throws IOException, InterruptedException;

    /**
     * Filters the interfaces of a guest from now on, whenever the files enable its firewall. A runtime calls this at each start, before it
     * connects the interfaces. They need not exist yet, and are forgotten some minutes after they have disappeared.
     *
     * @param ports the interfaces with {@code firewall=1}, which replace those of the guest's last start
     * @throws IOException if the files enable the guest's firewall or are damaged, and its rules are not loaded; the guest must not start then
     */
    void attach(long guest, List<GuestPort> ports) throws IOException, InterruptedException;
}

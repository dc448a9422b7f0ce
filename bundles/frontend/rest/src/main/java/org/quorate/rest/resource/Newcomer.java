package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Invitation;
import org.quorate.config.NodeEntry;
import org.quorate.spi.rest.Field;

/** The parameters of a node that is added to the cluster, other than its links. */
public final class Newcomer {
    @FormParam("nodeid")
    @Field(value = "node ID; default: the lowest free ID", least = 1, optional = true)
    private @Nullable Integer nodeId;

    @FormParam("votes")
    @Field(value = "votes of the node", most = 65535, optional = true)
    private @Nullable Integer votes;

    @FormParam("apiversion")
    @Field(value = "join API version of the joining node", most = Invitation.API_VERSION, optional = true)
    private @Nullable Integer apiVersion;

    @FormParam("new_node_ip")
    @Field(
            value = "address of the node if no link is given",
            pattern = "[0-9A-Fa-f.:]{2,45}",
            rule = "an address",
            optional = true)
    private @Nullable String address;

    /** Accepted because Proxmox VE nodes send it. */
    @SuppressWarnings("unused")
    @FormParam("force")
    @Field(value = "ignored: a node that was added but has not joined is always replaced", optional = true)
    private @Nullable Boolean force;

    /** Returns the nodelist entry. */
    NodeEntry entry(String name, Links links) {
        var addresses = links.addresses();
        if (addresses.isEmpty() && address != null) {
            addresses.put(0, address);
        }
        return new NodeEntry(nodeId == null ? 0 : nodeId, name, votes == null ? 1 : votes, addresses, 0);
    }
}

package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Invitation;
import org.quorate.config.NodeEntry;
import org.quorate.spi.rest.Field;

/** What is said of a node that is to be added, beside its links. */
public final class Newcomer {
    @FormParam("nodeid")
    @Field(value = "its number; the lowest that is free unless given", least = 1, optional = true)
    private @Nullable Integer nodeId;

    @FormParam("votes")
    @Field(value = "its votes", most = 65535, optional = true)
    private @Nullable Integer votes;

    @FormParam("apiversion")
    @Field(value = "of the node that joins", most = Invitation.API_VERSION, optional = true)
    private @Nullable Integer apiVersion;

    @FormParam("new_node_ip")
    @Field(
            value = "its address if no link is given",
            pattern = "[0-9A-Fa-f.:]{2,45}",
            rule = "an address",
            optional = true)
    private @Nullable String address;

    /** Proxmox VE's nodes send it. Here one that was added before, and has not come, is always replaced. */
    @SuppressWarnings("unused")
    @FormParam("force")
    @Field(value = "changes nothing: one that was added before, and has not come, is replaced anyway", optional = true)
    private @Nullable Boolean force;

    /** For the nodelist. */
    NodeEntry entry(String name, Links links) {
        var addresses = links.addresses();
        if (addresses.isEmpty() && address != null) {
            addresses.put(0, address);
        }
        return new NodeEntry(nodeId == null ? 0 : nodeId, name, votes == null ? 1 : votes, addresses, 0);
    }
}

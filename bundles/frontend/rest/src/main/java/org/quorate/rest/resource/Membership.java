package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.quorate.provisioning.NodeSpec;
import org.quorate.spi.rest.Field;

/** The node ID and votes with which this node creates or joins a cluster. */
public final class Membership {
    @FormParam("nodeid")
    @Field(value = "node ID of this node", least = 1, most = NodeSpec.MAX_ID, optional = true)
    private @Nullable Integer nodeId;

    @FormParam("votes")
    @Field(value = "votes of this node", least = 1, most = NodeSpec.MAX_VOTES, optional = true)
    private @Nullable Integer votes;

    /** Returns the nodelist entry that this node asks for. It keeps its name. */
    NodeSpec spec(Links links) {
        return new NodeSpec(
                Optional.empty(),
                nodeId == null ? OptionalInt.empty() : OptionalInt.of(nodeId),
                votes == null ? NodeSpec.DEFAULT_VOTES : votes,
                links.links());
    }
}

package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.rest.Field;

/** What this node is to be in the cluster that it enters, beside its links. */
public final class Membership {
    @FormParam("nodeid")
    @Field(value = "number of this node", least = 1, most = 65535, optional = true)
    private @Nullable Integer nodeId;

    @FormParam("votes")
    @Field(value = "votes of this node", least = 1, most = 65535, optional = true)
    private @Nullable Integer votes;

    /** Those of {@code pvecm}. */
    List<String> options() {
        var options = new ArrayList<String>();
        if (nodeId != null) {
            options.addAll(List.of("--nodeid", nodeId.toString()));
        }
        if (votes != null) {
            options.addAll(List.of("--votes", votes.toString()));
        }
        return options;
    }
}

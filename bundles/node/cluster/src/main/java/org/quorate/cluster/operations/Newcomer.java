package org.quorate.cluster.operations;

import java.util.Optional;
import java.util.TreeMap;
import org.quorate.access.Invitation;
import org.quorate.config.NodeEntry;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.rest.Field;

/** The parameters with which a joining node describes itself. */
public record Newcomer(
        @Field(value = "node ID; default: the lowest free ID", least = 1)
        Optional<Integer> nodeid,

        @Field(value = "votes of the node", most = 65535) @Default("1")
        int votes,

        @Field(value = "join API version of the joining node", most = Invitation.API_VERSION)
        Optional<Integer> apiversion,

        @Field(value = "address of the node if no link is given", pattern = "[0-9A-Fa-f.:]{2,45}", rule = "an address")
        @Name("new_node_ip")
        Optional<String> address,

        @Field("ignored: a node that was added but has not joined is always replaced")
        boolean force,

        Links links) {
    /** Returns the nodelist entry. */
    NodeEntry entry(String name) {
        var addresses = new TreeMap<Integer, String>();
        links.links().forEach((number, link) -> addresses.put(number, link.address()));
        if (addresses.isEmpty()) {
            address.ifPresent(only -> addresses.put(0, only));
        }
        return new NodeEntry(nodeid.orElse(0), name, votes, addresses, 0);
    }
}

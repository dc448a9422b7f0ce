package org.quorate.inventory.command;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.access.NodeCertificates;
import org.quorate.inventory.NodeDirectory;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** Lists the nodes with their certificates. */
@Component
public final class NodeListOperations implements OperationProvider {
    private final NodeDirectory nodes;
    private final NodeCertificates certificates;

    /** A node with the fingerprint of its certificate, which is empty if it has none. */
    public record ListedNode(
            @Inline ResourceReply.NodeItem node,
            @JsonName("ssl_fingerprint") String fingerprint) implements Reply {}

    /** Creates the operations. */
    @Activate
    public NodeListOperations(@Reference NodeDirectory nodes, @Reference NodeCertificates certificates) {
        this.nodes = nodes;
        this.certificates = certificates;
    }

    @Operation("List the configured nodes, with their load and certificate fingerprint.")
    @Route("GET /nodes")
    @Command("inventory nodes")
    @Allowed(Allowed.USERS)
    public List<ListedNode> nodes(Caller caller) {
        return nodes.summaries(caller).stream()
                .map(summary -> new ListedNode(
                        ResourceReply.NodeItem.of(summary, Optional.empty()),
                        certificates.fingerprint(summary.node().name()).orElse("")))
                .toList();
    }
}

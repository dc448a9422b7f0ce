package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.access.NodeCertificates;
import org.quorate.inventory.NodeDirectory;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /nodes}. */
@Component(service = NodesResource.class)
@JakartarsResource
@Path("nodes")
public final class NodesResource {
    private final NodeDirectory nodes;
    private final NodeCertificates certificates;

    /** A node with the fingerprint of its certificate, which is empty if it has none. */
    public record ListedNode(
            @Inline ResourceReply.NodeItem node,
            @JsonName("ssl_fingerprint") String fingerprint) implements Reply {}

    /** Creates the resource. */
    @Activate
    public NodesResource(@Reference NodeDirectory nodes, @Reference NodeCertificates certificates) {
        this.nodes = nodes;
        this.certificates = certificates;
    }

    /** Lists the configured nodes, with their load if the caller may see it. */
    @GET
    @Allowed(Allowed.USERS)
    public List<ListedNode> nodes(@Context SecurityContext security) {
        return nodes.summaries((Caller) security.getUserPrincipal()).stream()
                .map(summary -> new ListedNode(
                        ResourceReply.NodeItem.of(summary, Optional.empty()),
                        certificates.fingerprint(summary.node().name()).orElse("")))
                .toList();
    }
}

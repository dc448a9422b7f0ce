package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.access.NodeCertificates;
import org.quorate.spi.rest.Allowed;

/** {@code /nodes}. */
@Component(service = NodesResource.class)
@JakartarsResource
@Path("nodes")
public final class NodesResource {
    private final Nodes nodes;
    private final NodeCertificates certificates;

    /** Shows what these know. */
    @Activate
    public NodesResource(@Reference Nodes nodes, @Reference NodeCertificates certificates) {
        this.nodes = nodes;
        this.certificates = certificates;
    }

    /** Each configured node, whether it is there, and its load for who may see that. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Map<String, Object>> nodes(@Context SecurityContext security) {
        var shown = nodes.shownTo((Caller) security.getUserPrincipal());
        shown.forEach(node -> node.put(
                "ssl_fingerprint",
                certificates.fingerprint(String.valueOf(node.get("node"))).orElse("")));
        return shown;
    }
}

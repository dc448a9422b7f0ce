package org.quorate.rest.server;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.TreeMap;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Invitation;
import org.quorate.access.Invitations;
import org.quorate.access.JoinTokens;
import org.quorate.access.NodeCertificates;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.KnownNodes;
import org.quorate.rest.request.NodeProxy;
import org.quorate.status.ClusterStatus;

/** Where the API is, for people and for machines that are to join. There while it listens, and not before it answers ({@link EndpointActivator}). */
@Component(
        service = {Endpoint.class, Invitations.class},
        enabled = false,
        immediate = true)
@GogoCommand(
        scope = "rest",
        function = {"port"})
public final class Endpoint implements Invitations {
    private final Listening server;
    private final JoinTokens tokens;
    private final NodeCertificates certificates;
    private final KnownNodes nodes;
    private final ClusterStatus status;

    /** Of the server that runs. */
    @Activate
    public Endpoint(
            @Reference Listening server,
            @Reference JoinTokens tokens,
            @Reference NodeCertificates certificates,
            @Reference KnownNodes nodes,
            @Reference ClusterStatus status) {
        this.server = server;
        this.tokens = tokens;
        this.certificates = certificates;
        this.nodes = nodes;
        this.status = status;
        publish();
    }

    /** Follows a change of the first link, because other nodes would take a former address for the only one. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            updated = "follow",
            unbind = "forget")
    void follow(ActiveConfiguration unused) {
        publish();
    }

    void forget(ActiveConfiguration unused) {}

    private void publish() {
        // Release 0.2.0 tries only this address; later releases prefer the management address.
        var link = nodes.members().local().addresses().firstEntry().getValue().getAddress();
        status.put(NodeProxy.ADDRESS_KEY, place(link).getBytes(StandardCharsets.UTF_8));
    }

    @Deactivate
    void close() {
        status.put(NodeProxy.ADDRESS_KEY, new byte[0]);
    }

    /** Of all addresses that it listens on. */
    @Descriptor("Shows the port of the REST API")
    public int port() {
        return server.port();
    }

    @Override
    public Invitation invite(Duration validity) throws AccessRefusedException, InterruptedException {
        if (nodes.clusterName().isEmpty()) {
            throw new AccessRefusedException("this node is not in a cluster yet; create one with 'pvecm create NAME'");
        }
        var local = nodes.members().local();
        var fingerprint = certificates
                .fingerprint(local.name())
                .orElseThrow(() -> new AccessRefusedException("this node has no certificate"));
        var token = tokens.issue(validity);
        var links = new TreeMap<Integer, String>();
        local.addresses()
                .forEach((link, address) -> links.put(link, address.getAddress().getHostAddress()));
        return new Invitation(place(nodes.managementAddress()), fingerprint, token.text(), token.expires(), links);
    }

    /** Returns where other machines reach the server, which is at the preferred address if it listens on all. */
    private String place(InetAddress preferred) {
        var host = server.host().isEmpty() ? preferred.getHostAddress() : server.host();
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port();
    }
}

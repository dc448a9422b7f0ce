package org.quorate.rest.server;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.servlet.runtime.HttpServiceRuntime;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Invitation;
import org.quorate.access.Invitations;
import org.quorate.access.JoinTokens;
import org.quorate.access.NodeCertificates;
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
    /** The library writes an IPv6 address without brackets, and leaves the usual port out. */
    private static final Pattern URL = Pattern.compile("https://(.+?)(?::([0-9]+))?/.*");

    private static final int USUAL_PORT = 443;

    private final List<Place> places;
    private final JoinTokens tokens;
    private final NodeCertificates certificates;
    private final KnownNodes nodes;
    private final ClusterStatus status;

    private record Place(String host, int port) {
        static Place of(String url) {
            var parts = URL.matcher(url + "/");
            if (!parts.matches()) {
                throw new IllegalArgumentException("not an HTTPS address: " + url);
            }
            return new Place(parts.group(1), parts.group(2) == null ? USUAL_PORT : Integer.parseInt(parts.group(2)));
        }

        @Override
        public String toString() {
            return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /** Of the server that runs. */
    @Activate
    public Endpoint(
            @Reference(service = HttpServiceRuntime.class, target = "(osgi.http.endpoint=https*)")
                    Map<String, Object> server,
            @Reference JoinTokens tokens,
            @Reference NodeCertificates certificates,
            @Reference KnownNodes nodes,
            @Reference ClusterStatus status) {
        this.places = places(server.get("osgi.http.endpoint"));
        this.tokens = tokens;
        this.certificates = certificates;
        this.nodes = nodes;
        this.status = status;
        // Release 0.2.0 tries only this address; later releases prefer the management address.
        var link = nodes.members().local().addresses().firstEntry().getValue().getAddress();
        status.put(NodeProxy.ADDRESS_KEY, place(link).getBytes(StandardCharsets.UTF_8));
    }

    @Deactivate
    void close() {
        status.put(NodeProxy.ADDRESS_KEY, new byte[0]);
    }

    /** The property has one address or several. */
    private static List<Place> places(@Nullable Object endpoints) {
        var all = endpoints instanceof String[] several ? several : new String[] {String.valueOf(endpoints)};
        return Stream.of(all).map(Place::of).toList();
    }

    /** Returns the port in the endpoint property of an HTTPS server. */
    static int portOf(@Nullable Object endpoints) {
        return places(endpoints).getFirst().port();
    }

    /** Of all addresses that it listens on. */
    @Descriptor("Shows the port of the REST API")
    public int port() {
        return places.getFirst().port();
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
        return (places.size() > 1 ? new Place(preferred.getHostAddress(), port()) : places.getFirst()).toString();
    }
}

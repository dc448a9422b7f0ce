package org.quorate.rest.host;

import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.osgi.service.metatype.annotations.Designate;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE/dns}: the resolver settings of a node. */
@Component(service = DnsResource.class, configurationPid = HostSettings.PID)
@Designate(ocd = HostSettings.class)
@JakartarsResource
@Path("nodes/{node}/dns")
public final class DnsResource {
    private static final String PLACE = "/nodes/{node}";

    private final ResolverFile file;

    /** The search domains, separated by spaces, and the first three name servers. */
    public record Dns(Optional<String> search, Optional<String> dns1, Optional<String> dns2, Optional<String> dns3)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public DnsResource(HostSettings settings) {
        this.file = new ResolverFile(java.nio.file.Path.of(settings.resolv_conf()));
    }

    /** Returns the settings. */
    @GET
    @Allowed(value = "Sys.Audit", path = PLACE)
    public Dns dns(@PathParam("node") @Field("node name") String node) {
        var conf = new ResolvConf(file.read());
        var servers = conf.servers();
        return new Dns(conf.search(), server(servers, 0), server(servers, 1), server(servers, 2));
    }

    private static Optional<String> server(List<String> servers, int index) {
        return servers.stream().skip(index).findFirst();
    }

    /** Replaces the search domains and all name servers. */
    @PUT
    @Allowed(value = "Sys.Modify", path = PLACE)
    public void change(
            @PathParam("node") @Field("node name") String node,
            @FormParam("search")
                    @Field(
                            value = "search domains",
                            pattern = "[A-Za-z0-9_.][A-Za-z0-9_. -]*",
                            rule = "domain names separated by spaces")
                    String search,
            @FormParam("dns1") @Field(value = "address of name server 1", optional = true) @Nullable String dns1,
            @FormParam("dns2") @Field(value = "address of name server 2", optional = true) @Nullable String dns2,
            @FormParam("dns3") @Field(value = "address of name server 3", optional = true) @Nullable String dns3) {
        file.update(search, servers(Arrays.asList(dns1, dns2, dns3)));
    }

    static List<String> servers(List<@Nullable String> given) {
        var servers = new ArrayList<String>();
        for (int index = 0; index < given.size(); index++) {
            var address = given.get(index);
            if (address != null && !address.isEmpty()) {
                if (!isAddress(address)) {
                    throw ApiException.invalid("dns" + (index + 1), "must be an IPv4 or IPv6 address");
                }
                servers.add(address);
            }
        }
        return servers;
    }

    /** Java also accepts short and bracketed forms, which the resolver reads differently or not at all. */
    private static boolean isAddress(String text) {
        if (!text.matches("((0|[1-9][0-9]*)\\.){3}(0|[1-9][0-9]*)|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+(%[A-Za-z0-9_.-]+)?")) {
            return false;
        }
        try {
            var _ = InetAddress.ofLiteral(text.split("%", 2)[0]);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}

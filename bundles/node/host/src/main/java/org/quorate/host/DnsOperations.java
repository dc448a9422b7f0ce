package org.quorate.host;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.Designate;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Reads and replaces the resolver settings. */
@Component(configurationPid = HostSettings.PID)
@Designate(ocd = HostSettings.class)
public final class DnsOperations implements OperationProvider {
    private static final String PLACE = "/nodes/{node}";

    private final ResolverFile file;

    /** The search domains, separated by spaces, and the first three name servers. */
    public record Dns(Optional<String> search, Optional<String> dns1, Optional<String> dns2, Optional<String> dns3)
            implements Reply {}

    /** Creates the operations. */
    @Activate
    public DnsOperations(HostSettings settings) {
        this.file = new ResolverFile(Path.of(settings.resolv_conf()));
    }

    @Operation("Show the DNS search domains and name servers.")
    @Route("GET /nodes/{node}/dns")
    @Command("host dns show")
    @Allowed(value = "Sys.Audit", path = PLACE)
    public Dns dns() {
        var conf = new ResolvConf(file.read());
        var servers = conf.servers();
        return new Dns(conf.search(), server(servers, 0), server(servers, 1), server(servers, 2));
    }

    private static Optional<String> server(List<String> servers, int index) {
        return servers.stream().skip(index).findFirst();
    }

    @Operation("Replace the DNS search domains and all name servers.")
    @Route("PUT /nodes/{node}/dns")
    @Command("host dns set")
    @Allowed(value = "Sys.Modify", path = PLACE)
    public void change(
            @Field(
                            value = "search domains",
                            pattern = "[A-Za-z0-9_.][A-Za-z0-9_. -]*",
                            rule = "domain names separated by spaces")
                    String search,
            @Field(value = "address of name server 1", optional = true) @Nullable String dns1,
            @Field(value = "address of name server 2", optional = true) @Nullable String dns2,
            @Field(value = "address of name server 3", optional = true) @Nullable String dns3) {
        file.update(search, servers(Arrays.asList(dns1, dns2, dns3)));
    }

    static List<String> servers(List<@Nullable String> given) {
        var servers = new ArrayList<String>();
        for (int index = 0; index < given.size(); index++) {
            var address = given.get(index);
            if (address != null && !address.isEmpty()) {
                if (!isAddress(address)) {
                    throw OperationException.invalid("dns" + (index + 1), "must be an IPv4 or IPv6 address");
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

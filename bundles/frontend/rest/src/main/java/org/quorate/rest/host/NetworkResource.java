package org.quorate.rest.host;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.nio.file.Paths;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE/network}: the network interfaces of a node. */
@Component(service = NetworkResource.class, configurationPid = HostSettings.PID)
@JakartarsResource
@Path("nodes/{node}/network")
public final class NetworkResource {
    private static final System.Logger LOG = System.getLogger(NetworkResource.class.getName());

    private final String interfaces;
    private final AtomicReference<List<String>> logged = new AtomicReference<>(List.of());

    /** Creates the resource. */
    @Activate
    public NetworkResource(HostSettings settings) {
        this.interfaces = settings.interfaces();
    }

    /** Lists the interfaces. A bridge needs {@code SDN.Audit} or {@code SDN.Use}. */
    @GET
    @Allowed(Allowed.USERS)
    public List<NetworkDevices.Device> list(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("type")
                    @Field(
                            value = "list only interfaces of this type",
                            pattern =
                                    "eth|bridge|bond|vlan|alias|unknown|OVS(Bridge|Bond|Port|IntPort)|any_(local_)?bridge|vnet|fabric|include_sdn",
                            rule = "an interface type, such as eth, bridge, bond, vlan or any_bridge",
                            optional = true)
                    @Nullable
                    String type,
            @Context SecurityContext security)
            throws IOException {
        return select(devices(), type, (Caller) security.getUserPrincipal());
    }

    static List<NetworkDevices.Device> select(
            List<NetworkDevices.Device> devices, @Nullable String type, Caller caller) {
        return devices.stream()
                .filter(device -> switch (type) {
                    case null -> true;
                    case "include_sdn" -> true;
                    case "any_bridge", "any_local_bridge" -> device.isBridge();
                    default -> device.type().equals(type);
                })
                .filter(device -> !device.isBridge()
                        || Stream.of("SDN.Audit", "SDN.Use")
                                .anyMatch(privilege ->
                                        caller.may(privilege, "/sdn/zones/localnetwork/" + device.iface())))
                .toList();
    }

    /** Returns one interface. */
    @GET
    @Path("{iface}")
    @Allowed(value = "Sys.Audit", path = "/nodes/{node}")
    public NetworkDevices.Device device(
            @PathParam("node") @Field("node name") String node,
            @PathParam("iface") @Field("interface name") String name)
            throws IOException {
        return devices().stream()
                .filter(device -> device.iface().equals(name))
                .findFirst()
                .orElseThrow(() -> ApiException.notFound("interface '" + name + "'"));
    }

    private List<NetworkDevices.Device> devices() throws IOException {
        var file = new InterfacesFile(Paths.get(interfaces));
        if (!file.problems().equals(logged.getAndSet(file.problems()))) {
            file.problems().forEach(problem -> LOG.log(System.Logger.Level.WARNING, "{0}", problem));
        }
        return NetworkDevices.merge(file, KernelInterface.list(Paths.get("/sys/class/net")));
    }
}

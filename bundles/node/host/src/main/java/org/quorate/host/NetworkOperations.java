package org.quorate.host;

import java.io.IOException;
import java.nio.file.Paths;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.Caller;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Lists the network interfaces. */
@Component(configurationPid = HostSettings.PID)
public final class NetworkOperations implements OperationProvider {
    private static final System.Logger LOG = System.getLogger(NetworkOperations.class.getName());

    private final String interfaces;
    private final AtomicReference<List<String>> logged = new AtomicReference<>(List.of());

    /** Creates the operations. */
    @Activate
    public NetworkOperations(HostSettings settings) {
        this.interfaces = settings.interfaces();
    }

    @Operation("List the network interfaces.\nA bridge needs SDN.Audit or SDN.Use.")
    @Route("GET /nodes/{node}/network")
    @Command("host network list")
    @Allowed(Allowed.USERS)
    public List<NetworkDevices.Device> list(
            @Field(
                            value = "list only interfaces of this type",
                            pattern =
                                    "eth|bridge|bond|vlan|alias|unknown|OVS(Bridge|Bond|Port|IntPort)|any_(local_)?bridge|vnet|fabric|include_sdn",
                            rule = "an interface type, such as eth, bridge, bond, vlan or any_bridge",
                            optional = true)
                    @Nullable
                    String type,
            Caller caller)
            throws IOException {
        return select(devices(), type, caller);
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

    @Operation("Show a network interface.")
    @Route("GET /nodes/{node}/network/{iface}")
    @Command("host network show {iface}")
    @Allowed(value = "Sys.Audit", path = "/nodes/{node}")
    public NetworkDevices.Device device(@Name("iface") @Field("interface name") String name) throws IOException {
        return devices().stream()
                .filter(device -> device.iface().equals(name))
                .findFirst()
                .orElseThrow(() -> OperationException.notFound("interface '" + name + "'"));
    }

    private List<NetworkDevices.Device> devices() throws IOException {
        var file = new InterfacesFile(Paths.get(interfaces));
        if (!file.problems().equals(logged.getAndSet(file.problems()))) {
            file.problems().forEach(problem -> LOG.log(System.Logger.Level.WARNING, "{0}", problem));
        }
        return NetworkDevices.merge(file, KernelInterface.list(Paths.get("/sys/class/net")));
    }
}

package org.quorate.cluster.operations;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ClusterDeparture;
import org.quorate.config.ClusterDeparture.Standing;
import org.quorate.config.ConfigurationException;
import org.quorate.ha.HaService;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.ServiceState;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;

/** The steps of {@code pvecm leave} that need the running node. The program does the others while the node is stopped. */
@Component
public final class DepartureOperations implements OperationProvider {
    /** Framework property: the node was started with {@code --config} or {@code --engine}, and would be again. */
    private static final String PINNED = "quorate.pinned";

    private final ClusterServices services;
    private final BundleContext context;

    /** Creates the operations. */
    @Activate
    public DepartureOperations(BundleContext context, @Reference Demands demands) {
        this.context = context;
        services = new ClusterServices(demands);
    }

    @Operation(
            "Show whether 'pvecm leave' can remove this node.\nThe lines are name=, standing=, and an obstacle= for each reason to refuse.")
    @Command("pvecm leavecheck")
    @ReadOnly
    public List<String> leavecheck() throws CommandFailedException {
        if (Boolean.parseBoolean(context.getProperty(PINNED))) {
            throw new CommandFailedException(
                    "the node was started with --config, --engine or --local, so it cannot restart as a"
                            + " standalone node; start it without these options, or stop it, and run 'pvecm leave' again");
        }
        var service =
                services.ofMember(ClusterDeparture.class, "cluster file system", OperationException.Kind.NO_CLUSTER);
        var name = services.core(NodeIdentity.class, "configuration").name();
        var standing = service.standing();
        var obstacles = new ArrayList<String>();
        if (standing == Standing.MEMBER || standing == Standing.SOLE) { // otherwise the HA state here is outdated
            obstacles.addAll(haObstacles(name));
        }
        if (standing == Standing.MEMBER) {
            obstacles.addAll(service.obstacles());
        }
        var lines = new ArrayList<>(List.of("name=" + name, "standing=" + standing));
        obstacles.forEach(obstacle -> lines.add("obstacle=" + obstacle));
        return lines;
    }

    @Operation(
            "Remove this node from the cluster's corosync.conf.\nThis is one step of 'pvecm leave', which you should use instead.")
    @Command("pvecm withdraw")
    public void withdraw() throws CommandFailedException, InterruptedException {
        var name = services.core(NodeIdentity.class, "configuration").name();
        try {
            services.ofMember(ClusterDeparture.class, "cluster file system", OperationException.Kind.NO_CLUSTER)
                    .withdraw(() -> haObstacles(name));
        } catch (ConfigurationException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    private List<String> haObstacles(String node) {
        var present = services.find(HighAvailability.class).orElse(null);
        var active = present == null
                ? List.<String>of()
                : Stream.concat(
                                present.servicesOn(node).stream(),
                                present.status().services().stream()
                                        .filter(service -> service.node().equals(node) && isActive(service.state()))
                                        .map(HaService::id))
                        .distinct()
                        .toList();
        return active.isEmpty()
                ? List.of()
                : List.of("this node runs HA services (" + String.join(", ", active) + "); move them with"
                        + " 'quorate ha maintenance enable " + node + "', or stop them");
    }

    private static boolean isActive(ServiceState state) {
        return state != ServiceState.STOPPED && state != ServiceState.RECOVERY && state != ServiceState.IGNORED;
    }
}

package org.quorate.shell.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ClusterDeparture;
import org.quorate.config.ClusterDeparture.Standing;
import org.quorate.config.ConfigurationException;
import org.quorate.ha.HaService;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.ServiceState;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** The steps of {@code pvecm leave} that need the running node. The program does the others while the node is stopped. */
@Component(service = DepartureCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"leavecheck", "withdraw"})
public final class DepartureCommands {
    /** Framework property: the node was started with {@code --config} or {@code --engine}, and would be again. */
    private static final String PINNED = "quorate.pinned";

    private final BundleContext context;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NodeIdentity identity;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterDeparture departure;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable HighAvailability ha;

    /** Creates the commands for this node. */
    @Activate
    public DepartureCommands(BundleContext context) {
        this.context = context;
    }

    /** Returns the lines {@code name=}, {@code standing=}, and an {@code obstacle=} for each reason to refuse. */
    @Descriptor("Shows, as key=value, whether pvecm leave can remove this node; changes nothing")
    public List<String> leavecheck() throws CommandFailedException {
        if (Boolean.parseBoolean(context.getProperty(PINNED))) {
            throw new CommandFailedException(
                    "the node was started with --config, --engine or --local, so it cannot restart as a"
                            + " standalone node; start it without these options, or stop it, and run 'pvecm leave' again");
        }
        var service = Required.service(departure, "cluster file system");
        var name = Required.service(identity, "configuration").name();
        var standing = service.standing();
        var obstacles = new ArrayList<String>();
        if (standing == Standing.MEMBER || standing == Standing.SOLE) { // otherwise the HA state here is outdated
            obstacles.addAll(services(name));
        }
        if (standing == Standing.MEMBER) {
            obstacles.addAll(service.obstacles());
        }
        var lines = new ArrayList<>(List.of("name=" + name, "standing=" + standing));
        obstacles.forEach(obstacle -> lines.add("obstacle=" + obstacle));
        return lines;
    }

    /** The node keeps running, but is useless until {@code pvecm leave} has made it standalone. */
    @Descriptor(
            "Removes this node from the cluster's corosync.conf; a step of the program pvecm leave, which you should use instead")
    @Audited
    public void withdraw() throws CommandFailedException, InterruptedException {
        var name = Required.service(identity, "configuration").name();
        try {
            Required.service(departure, "cluster file system").withdraw(() -> services(name));
        } catch (ConfigurationException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    private List<String> services(String node) {
        var present = ha;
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
                        + " 'ha:maintenance enable " + node + "' in the shell, or stop them");
    }

    private static boolean isActive(ServiceState state) {
        return state != ServiceState.STOPPED && state != ServiceState.RECOVERY && state != ServiceState.IGNORED;
    }
}

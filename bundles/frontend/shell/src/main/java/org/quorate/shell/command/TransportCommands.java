package org.quorate.shell.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterTransport;
import org.quorate.config.ClusterTransport.SwapException;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.shell.result.TransportState;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** What the ring is carried by. */
@Component(service = TransportCommands.class)
@GogoCommand(
        scope = "transport",
        function = {"list", "swap"})
public final class TransportCommands {
    /** Transports are found by this property of their services; the shell needs nothing else of them. */
    private static final String NAME = "transport.name";

    private static final String TRANSPORTS = "org.quorate.spi.transport.Transport";

    private final Services services;

    /** Called by the component runtime. */
    @Activate
    public TransportCommands(BundleContext context) {
        this.services = new Services(context);
    }

    /** Ordered by name. */
    @Descriptor("Lists the installed transports and shows which is in use")
    public List<TransportState> list() throws CommandFailedException {
        var used = used();
        var found = new ArrayList<TransportState>();
        try {
            var references = services.context().getAllServiceReferences(TRANSPORTS, "(" + NAME + "=*)");
            for (var reference : references == null ? new ServiceReference<?>[0] : references) {
                var bundle = reference.getBundle();
                for (var name : names(reference)) {
                    if (bundle != null) {
                        found.add(new TransportState(
                                name, name.equals(used), bundle.getSymbolicName() + " " + bundle.getVersion()));
                    }
                }
            }
        } catch (InvalidSyntaxException e) {
            throw new AssertionError("the filter is a constant", e);
        }
        found.sort(Comparator.comparing(TransportState::name).thenComparing(TransportState::bundle));
        return found;
    }

    private static List<String> names(ServiceReference<?> reference) {
        var property = reference.getProperty(NAME);
        return property instanceof String[] several ? List.of(several) : List.of(String.valueOf(property));
    }

    /** Switches the whole cluster. Repeating it on other nodes, also at the same time, does no harm. */
    @Descriptor("Switches all nodes to another transport without interrupting the ring")
    @Audited
    public String swap(
            @Descriptor("switch although nodes are offline")
                    @Parameter(names = "--force", presentValue = "true", absentValue = "false")
                    boolean force,
            @Descriptor("name of the transport") String name)
            throws CommandFailedException {
        if (list().stream().noneMatch(transport -> transport.name().equals(name))) {
            throw new CommandFailedException("transport " + name + " is not installed; see 'quorate transport list'");
        }
        var configured = services.require(ActiveConfiguration.class, "configuration")
                .cluster()
                .totem()
                .transport();
        var cluster = services.find(ClusterTransport.class);
        if (cluster.isEmpty() && name.equals(configured) && name.equals(used())) {
            return name + " is in use";
        }
        services.require(RingControl.class, "built-in ring");
        try {
            return cluster.orElseThrow(() -> new SwapException("the cluster file system is not running on this node;"
                            + " see 'quorate bundle list'\nnothing was changed"))
                    .swap(name, force);
        } catch (SwapException e) {
            throw new CommandFailedException("cannot switch to transport " + name + ":\n" + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted; see 'quorate transport list' for the transport in use");
        }
    }

    private String used() throws CommandFailedException {
        return services.require(ClusterRing.class, "ring").status().transport().orElse("none");
    }
}

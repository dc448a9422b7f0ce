package org.quorate.shell.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ConfigurationException;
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
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Services services;
    private final Duration timeout;

    /** Called by the component runtime. */
    @Activate
    public TransportCommands(BundleContext context) {
        this(context, TIMEOUT);
    }

    /** Waits for a switch for the given time. */
    TransportCommands(BundleContext context, Duration timeout) {
        this.services = new Services(context);
        this.timeout = timeout;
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

    /** To be said at each node, in any order; a corosync.conf with another transport in the tree does it at all of them. */
    @Descriptor("Switches to another transport without interrupting the ring; run it on every node")
    @Audited
    public String swap(@Descriptor("name of the transport") String name) throws CommandFailedException {
        if (list().stream().noneMatch(transport -> transport.name().equals(name))) {
            throw new CommandFailedException("transport " + name + " is not installed; see transport:list");
        }
        var before = services.require(ActiveConfiguration.class, "configuration")
                .cluster()
                .totem()
                .transport();
        var problem = problem(name);
        if (problem.isPresent()) {
            throw new CommandFailedException(
                    "cannot switch to transport " + name + ": " + problem.get() + "\nnothing was changed");
        }
        if (!name.equals(before)) { // a second version on this node alone would not match that of the other nodes
            write(name, "nothing was changed");
        }
        for (long left = timeout.toMillis(); left > 0 && !name.equals(used()); left -= POLL.toMillis()) {
            pause();
        }
        if (name.equals(used())) {
            return name + " is in use";
        }
        problem = problem(name);
        if (problem.isPresent()) {
            if (!name.equals(before)) {
                write(before, "corosync.conf still selects " + name + ", which has failed");
            }
            throw new CommandFailedException("cannot switch to transport " + name + ": " + problem.get()
                    + "\ncorosync.conf selects " + before + "; compare totem.config_version with the other nodes");
        }
        return name + " is on standby alongside " + used()
                + ": the ring switches when all members have it and can reach each other over it; see the node's log";
    }

    private Optional<String> problem(String name) throws CommandFailedException {
        return name.equals(used())
                ? Optional.empty()
                : services.require(RingControl.class, "built-in ring").checkTransport(name);
    }

    private void write(String name, String otherwise) throws CommandFailedException {
        var active = services.require(ActiveConfiguration.class, "configuration");
        if (active.isOnTrial()) {
            throw new CommandFailedException(
                    "a change of corosync.conf awaits confirmation; confirm or revert it first");
        }
        long version = active.cluster().configVersion() + 1;
        var next = active.cluster()
                .document()
                .with("totem.transport", name)
                .with("totem.config_version", Long.toUnsignedString(version));
        try {
            active.replace(next.text(), "transport:swap");
        } catch (ConfigurationException e) {
            throw new CommandFailedException(e.getMessage() + "\n" + otherwise);
        }
    }

    private String used() throws CommandFailedException {
        return services.require(ClusterRing.class, "ring").status().transport().orElse("none");
    }

    private static void pause() throws CommandFailedException {
        try {
            Thread.sleep(POLL);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted; the transport may still change, see transport:list");
        }
    }
}

package org.quorate.shell.command;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** Services that run on one node of the cluster. */
@Component(service = HaCommands.class)
@GogoCommand(
        scope = "ha",
        function = {"status", "add", "set", "remove", "relocate", "maintenance", "adopt"})
public final class HaCommands {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable HighAvailability availability;

    private interface Order {
        void to(HighAvailability availability) throws HaRefusedException, InterruptedException;
    }

    /** As the master sees it. */
    @Descriptor("Shows the HA services with their nodes, states and problems")
    public HaStatus status() throws CommandFailedException {
        return availability().status();
    }

    /** It is started as soon as it is there. */
    @Descriptor("Adds an HA service")
    @Audited(arguments = 1)
    public void add(
            @Descriptor("service ID, for example ocf:web") String service,
            @Descriptor("KEY=VALUE, for example agent=heartbeat:apache") String... values)
            throws CommandFailedException, InterruptedException {
        var given = values(values);
        order(availability -> availability.configure(service, given, true));
    }

    /** What is not given stays as it is. */
    @Descriptor("Changes the configuration of an HA service")
    @Audited(arguments = 1)
    public void set(
            @Descriptor("service ID") String service, @Descriptor("KEY=VALUE; KEY= removes the key") String... values)
            throws CommandFailedException, InterruptedException {
        var given = values(values);
        order(availability -> availability.configure(service, given, false));
    }

    /** It is stopped then. */
    @Descriptor("Removes an HA service from the configuration")
    @Audited
    public void remove(@Descriptor("service ID") String service) throws CommandFailedException, InterruptedException {
        order(availability -> availability.remove(service));
    }

    private static Map<String, String> values(String... words) throws CommandFailedException {
        var values = new LinkedHashMap<String, String>();
        for (var word : words) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw new CommandFailedException("ha: '" + word + "' must be KEY=VALUE");
            }
            values.put(word.substring(0, equals), word.substring(equals + 1));
        }
        return values;
    }

    /** It is stopped where it is, and started there. */
    @Descriptor("Moves an HA service to another node")
    @Audited
    public void relocate(
            @Descriptor("service ID, for example ocf:web") String service, @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        order(availability -> availability.relocate(service, node));
    }

    /** Afterwards those that it had come back. */
    @Descriptor("Enables or disables maintenance mode, which moves all HA services off a node")
    @Audited
    public void maintenance(@Descriptor("'enable' or 'disable'") String what, @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        if (!what.equals("enable") && !what.equals("disable")) {
            throw new CommandFailedException("ha:maintenance: '" + what + "' must be 'enable' or 'disable'");
        }
        order(availability -> availability.maintenance(node, what.equals("enable")));
    }

    /** Resumes HA on a node that was separated from its cluster. */
    @Descriptor(
            "Takes over the services of the cluster from which this node was separated; they must no longer run there")
    @Audited
    public void adopt() throws CommandFailedException, InterruptedException {
        order(HighAvailability::adopt);
    }

    private void order(Order order) throws CommandFailedException, InterruptedException {
        try {
            order.to(availability());
        } catch (HaRefusedException e) {
            throw new CommandFailedException("ha: " + e.getMessage());
        }
    }

    private HighAvailability availability() throws CommandFailedException {
        return Required.service(availability, "high availability");
    }
}

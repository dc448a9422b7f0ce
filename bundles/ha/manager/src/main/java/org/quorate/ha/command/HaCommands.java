package org.quorate.ha.command;

import java.util.LinkedHashMap;
import java.util.List;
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
import org.quorate.ha.ServiceType;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** Shows and changes the HA services. */
@Component(service = HaCommands.class)
@GogoCommand(
        scope = "ha",
        function = {"status", "add", "set", "remove", "relocate", "maintenance", "adopt", "types"})
public final class HaCommands {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable HighAvailability availability;

    private interface Change {
        void apply(HighAvailability availability) throws HaRefusedException, InterruptedException;
    }

    /** Shows the HA services with their nodes, states and problems. */
    @Descriptor("Shows the HA services with their nodes, states and problems")
    public HaStatus status() throws CommandFailedException {
        return availability().status();
    }

    /** Describes the service types of this node and their options. */
    @Descriptor("Describes the service types of this node and their options")
    public List<ServiceType> types() throws CommandFailedException, InterruptedException {
        return availability().types();
    }

    /** Adds an HA service. */
    @Descriptor("Adds an HA service")
    @Audited(arguments = 1)
    public void add(
            @Descriptor("service ID, for example ocf:web") String service,
            @Descriptor("KEY=VALUE, for example agent=heartbeat:apache") String... values)
            throws CommandFailedException, InterruptedException {
        var given = values(values);
        change(availability -> availability.configure(service, given, true));
    }

    /** Changes the configuration of an HA service. */
    @Descriptor("Changes the configuration of an HA service")
    @Audited(arguments = 1)
    public void set(
            @Descriptor("service ID") String service, @Descriptor("KEY=VALUE; KEY= removes the key") String... values)
            throws CommandFailedException, InterruptedException {
        var given = values(values);
        change(availability -> availability.configure(service, given, false));
    }

    /** Removes an HA service from the configuration. */
    @Descriptor("Removes an HA service from the configuration")
    @Audited
    public void remove(@Descriptor("service ID") String service) throws CommandFailedException, InterruptedException {
        change(availability -> availability.remove(service));
    }

    private static Map<String, String> values(String... assignments) throws CommandFailedException {
        var values = new LinkedHashMap<String, String>();
        for (var assignment : assignments) {
            int equals = assignment.indexOf('=');
            if (equals < 1) {
                throw new CommandFailedException("ha: '" + assignment + "' must be KEY=VALUE");
            }
            values.put(assignment.substring(0, equals), assignment.substring(equals + 1));
        }
        return values;
    }

    /** Moves an HA service to another node. */
    @Descriptor("Moves an HA service to another node")
    @Audited
    public void relocate(
            @Descriptor("service ID, for example ocf:web") String service, @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        change(availability -> availability.relocate(service, node));
    }

    /** Enables or disables maintenance mode, which moves all HA services off a node. */
    @Descriptor("Enables or disables maintenance mode, which moves all HA services off a node")
    @Audited
    public void maintenance(@Descriptor("'enable' or 'disable'") String what, @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        if (!what.equals("enable") && !what.equals("disable")) {
            throw new CommandFailedException("ha:maintenance: '" + what + "' must be 'enable' or 'disable'");
        }
        change(availability -> availability.maintenance(node, what.equals("enable")));
    }

    /** Takes over the services of the cluster from which this node was separated; they must no longer run there. */
    @Descriptor(
            "Takes over the services of the cluster from which this node was separated; they must no longer run there")
    @Audited
    public void adopt() throws CommandFailedException, InterruptedException {
        change(HighAvailability::adopt);
    }

    private void change(Change change) throws CommandFailedException, InterruptedException {
        try {
            change.apply(availability());
        } catch (HaRefusedException e) {
            throw new CommandFailedException("ha: " + e.getMessage());
        }
    }

    private HighAvailability availability() throws CommandFailedException {
        return Required.service(availability, "high availability");
    }
}

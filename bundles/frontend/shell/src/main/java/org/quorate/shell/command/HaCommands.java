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
    @Descriptor("Shows which services there are, where they run, and what is wrong with them")
    public HaStatus status() throws CommandFailedException {
        return availability().status();
    }

    /** It is started as soon as it is there. */
    @Descriptor("Adds a service")
    @Audited(arguments = 1)
    public void add(
            @Descriptor("its id, as ocf:web") String service,
            @Descriptor("KEY=VALUE, as agent=heartbeat:apache") String... values)
            throws CommandFailedException, InterruptedException {
        var given = values(values);
        order(availability -> availability.configure(service, given, true));
    }

    /** What is not given stays as it is. */
    @Descriptor("Changes what is configured of a service")
    @Audited(arguments = 1)
    public void set(
            @Descriptor("its id") String service, @Descriptor("KEY=VALUE; KEY= takes the key out") String... values)
            throws CommandFailedException, InterruptedException {
        var given = values(values);
        order(availability -> availability.configure(service, given, false));
    }

    /** It is stopped then. */
    @Descriptor("Takes a service out of the configuration")
    @Audited
    public void remove(@Descriptor("its id") String service) throws CommandFailedException, InterruptedException {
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
    @Descriptor("Moves a service to another node")
    @Audited
    public void relocate(@Descriptor("its id, as ocf:web") String service, @Descriptor("name of the node") String node)
            throws CommandFailedException, InterruptedException {
        order(availability -> availability.relocate(service, node));
    }

    /** Afterwards those that it had come back. */
    @Descriptor("Takes all services from a node, or lets it have some again")
    @Audited
    public void maintenance(
            @Descriptor("'enable' or 'disable'") String what, @Descriptor("name of the node") String node)
            throws CommandFailedException, InterruptedException {
        if (!what.equals("enable") && !what.equals("disable")) {
            throw new CommandFailedException("ha:maintenance: '" + what + "' must be 'enable' or 'disable'");
        }
        order(availability -> availability.maintenance(node, what.equals("enable")));
    }

    /** Resumes HA on a node that was separated from its cluster. */
    @Descriptor(
            "Takes over the services of the cluster from which this node was separated; they must not run there any more")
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

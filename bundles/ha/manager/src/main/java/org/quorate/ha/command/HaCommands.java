package org.quorate.ha.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.ServiceType;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;

/** Shows and changes the HA services. */
@Component(service = HaCommands.class)
@GogoCommand(
        scope = "ha",
        function = {
            "status",
            "add",
            "set",
            "remove",
            "migrate",
            "relocate",
            "disarm",
            "arm",
            "maintenance",
            "adopt",
            "types"
        })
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

    /** Removes an HA service from the configuration and stops it, unless it is a guest. */
    @Descriptor("Removes an HA service from the configuration and stops it, unless it is a guest")
    @Audited
    public ProgramResult remove(
            @Descriptor("leave the service in its current state")
                    @Parameter(names = "--keep-running", presentValue = "true", absentValue = "false")
                    boolean keepRunning,
            @Descriptor("service ID") String service)
            throws CommandFailedException, InterruptedException {
        if (keepRunning) {
            change(availability -> availability.release(service));
            return ProgramResult.done();
        }
        boolean stays = availability().activity().guests().contains(service);
        change(availability -> availability.remove(service));
        return removed(service, stays);
    }

    /** Reports on standard error what becomes of a removed service. Standard output stays empty, as in release 0.1.0. */
    static ProgramResult removed(String service, boolean stays) {
        var note = stays
                ? service + " was removed from HA and stays in its current state\n"
                : service + " was removed from HA and is stopped if it runs; 'ha:remove --keep-running' avoids that\n";
        return new ProgramResult(0, "", note, Optional.empty());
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

    /** Moves an HA service to another node, a running virtual machine live. */
    @Descriptor("Moves an HA service to another node, a running virtual machine live")
    @Audited
    public void migrate(
            @Descriptor("service ID, for example vm:100") String service, @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        change(availability -> availability.migrate(service, node));
    }

    /** Suspends fencing and recovery in the whole cluster, and stops the watchdogs. */
    @Descriptor("Suspends fencing and recovery in the whole cluster, and stops the watchdogs")
    @Audited
    public void disarm(
            @Descriptor("'freeze' keeps the services as they are, 'ignore' leaves them to the operator") String mode)
            throws CommandFailedException, InterruptedException {
        if (!mode.equals("freeze") && !mode.equals("ignore")) {
            throw new CommandFailedException("ha:disarm: '" + mode + "' must be 'freeze' or 'ignore'");
        }
        change(availability -> availability.disarm(mode.equals("freeze") ? DisarmMode.FREEZE : DisarmMode.IGNORE));
    }

    /** Resumes HA after it was disarmed. */
    @Descriptor("Resumes HA after it was disarmed")
    @Audited
    public void arm() throws CommandFailedException, InterruptedException {
        change(HighAvailability::arm);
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

package org.quorate.guest.operations;

import static org.quorate.guest.operations.GuestOptions.MIGRATE;
import static org.quorate.guest.operations.GuestOptions.SHUTDOWN;
import static org.quorate.guest.operations.GuestOptions.SKIP_LOCK;
import static org.quorate.guest.operations.GuestOptions.START_ALL;
import static org.quorate.guest.operations.GuestOptions.STOP_ALL;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.guest.GuestConsole;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/**
 * The operations that change virtual machines and containers alike. A route returns the UPID of its task, and a command follows the task.
 * The services check the open parameters, and the privileges that depend on them.
 */
@UsageExitCode(GuestServices.USAGE)
public abstract class GuestOperations extends GuestReadOperations {
    static final String POWER = "VM.PowerMgmt";
    static final String CREATE_HELP = """
            Create a $KIND and its volumes.
            Every key of the configuration file is an option. STORAGE:SIZE allocates a volume of SIZE GiB.""";
    static final String SET_HELP = """
            Change the configuration.
            Every key of the configuration file is an option. A change that a running $KIND cannot take is applied at its next start.""";

    final GuestServices services;
    final String type;

    GuestOperations(LocalGuests guests) {
        super(guests);
        services = guests.services();
        type = guests.type().id();
    }

    @Operation("Start a $KIND.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/status/start")
    @Command(value = "$NOUN|$PROGRAM start {vmid}", view = "follow")
    @Allowed(value = POWER, path = GUEST)
    @Unsupported("debug=0 with-conntrack-state=0 force-cpu machine migratedfrom migration_network migration_type"
            + " nets-host-mtu stateuri targetstorage")
    public String start(Target guest, @Keys(SKIP_LOCK) OpenParameters options) throws InterruptedException {
        return power("start", guest, options);
    }

    @Operation("Stop a $KIND at once, without a shutdown.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/status/stop")
    @Command(value = "$NOUN|$PROGRAM stop {vmid}", view = "follow")
    @Allowed(value = POWER, path = GUEST)
    @Unsupported("keepActive=0 migratedfrom")
    public String stop(
            Target guest,
            @Keys({"overrule-shutdown: cancel a shutdown in progress (default: 1)", SKIP_LOCK}) OpenParameters options)
            throws InterruptedException {
        return power("stop", guest, options);
    }

    @Operation("Ask a $KIND to shut down, and wait.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/status/shutdown")
    @Command(value = "$NOUN|$PROGRAM shutdown {vmid}", view = "follow")
    @Allowed(value = POWER, path = GUEST)
    @Unsupported("keepActive=0")
    public String shutdown(Target guest, @Keys({SHUTDOWN, SKIP_LOCK}) OpenParameters options)
            throws InterruptedException {
        return power("shutdown", guest, options);
    }

    @Operation("Shut a $KIND down and start it with its pending changes.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/status/reboot")
    @Command(value = "$NOUN|$PROGRAM reboot {vmid}", view = "follow")
    @Allowed(value = POWER, path = GUEST)
    public String reboot(Target guest, @Keys({SHUTDOWN, SKIP_LOCK}) OpenParameters options)
            throws InterruptedException {
        return power("reboot", guest, options);
    }

    @Operation("Pause a $KIND.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/status/suspend")
    @Command(value = "$NOUN|$PROGRAM suspend {vmid}", view = "follow")
    @Allowed(value = POWER, path = GUEST)
    @Unsupported("todisk=0 statestorage")
    public String suspend(Target guest, @Keys(SKIP_LOCK) OpenParameters options) throws InterruptedException {
        return power("suspend", guest, options);
    }

    @Operation("Resume a paused $KIND.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/status/resume")
    @Command(value = "$NOUN|$PROGRAM resume {vmid}", view = "follow")
    @Allowed(value = POWER, path = GUEST)
    @Unsupported("nocheck=0")
    public String resume(Target guest, @Keys(SKIP_LOCK) OpenParameters options) throws InterruptedException {
        return power("resume", guest, options);
    }

    @Operation("Delete a stopped $KIND and its volumes.")
    @Route("DELETE /nodes/{node}/$TYPE/{vmid}")
    @Command(value = "$NOUN remove {vmid}", view = "follow")
    @Command(value = "$PROGRAM destroy {vmid}", view = "follow")
    @Allowed(value = "VM.Allocate", path = GUEST)
    @Unsupported("force=0")
    public String destroy(
            Target guest,
            @Keys({
                        "purge: also remove the guest from HA and from jobs",
                        "destroy-unreferenced-disks: also delete its volumes that the configuration does not name",
                        SKIP_LOCK
                    })
                    OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                options.values(),
                values -> services.guests().destroy(guest.caller(), type, guest.id(), values));
    }

    @Operation("Move a $KIND to another node.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/migrate")
    @Command(value = "$NOUN|$PROGRAM migrate {vmid} {target}", view = "follow")
    @Allowed(value = "VM.Migrate", path = GUEST)
    @Unsupported("force=0 with-conntrack-state=0")
    public String migrate(
            Target guest, @Field("node name of the target") String target, @Keys(MIGRATE) OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                options.values(),
                values -> services.migrations().submit(guest.caller(), type, guest.id(), target, values));
    }

    @Operation("Remove the lock of the configuration.")
    @Command("$NOUN|$PROGRAM unlock {vmid}")
    public ProgramResult unlock(Target guest) throws InterruptedException {
        return GuestServices.call(guest.context(), Map.of(), _ -> {
            services.guests().unlock(guest.caller(), type, guest.id());
            return ProgramResult.done();
        });
    }

    @Operation("Start the $KINDs that have onboot=1, in their startup order.")
    @Command("$NOUN|$PROGRAM startall")
    public ProgramResult startAll(OperationContext context, @Keys(START_ALL) OpenParameters options)
            throws InterruptedException {
        return forThisType(context, options, values -> services.guests().startAll(context.caller(), values));
    }

    @Operation("Shut down all $KINDs, in reverse startup order.")
    @Command("$NOUN|$PROGRAM stopall")
    public ProgramResult stopAll(OperationContext context, @Keys(STOP_ALL) OpenParameters options)
            throws InterruptedException {
        return forThisType(context, options, values -> services.guests().stopAll(context.caller(), values));
    }

    @Operation(
            "Print the socket or program that connects to a $KIND.\nqm terminal, pct console, pct enter and pct exec use it.")
    @Command("$PROGRAM attach {kind} {vmid} {command...}")
    public ProgramResult attach(
            @Field("terminal or enter") String kind,
            Target guest,
            @Field("serial0 to serial3 (default: the first one)") Optional<String> iface,
            @Secret
                    @Field(
                            value = "program and arguments",
                            optional = true,
                            pattern = "(?s).*",
                            longest = Integer.MAX_VALUE)
                    List<String> command)
            throws InterruptedException {
        if (iface.isPresent() && !command.isEmpty()) {
            throw OperationException.invalid("iface", "cannot be combined with a command");
        }
        var details = iface.map(List::of).orElse(command);
        var console = GuestServices.call(
                guest.context(),
                Map.of(),
                _ -> services.guests().console(guest.caller(), type, guest.id(), kind, details));
        return switch (console) {
            case GuestConsole.Socket(var path) -> GuestText.result(Map.of("socket", path.toString()));
            case GuestConsole.Program(var line) -> GuestText.result(Map.of("command", line));
        };
    }

    final String createGuest(Target guest, Map<String, String> settings) throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                settings,
                values -> services.guests().create(guest.caller(), type, guest.id(), values));
    }

    /** Changes the settings. A command prints a line for each change at once; for a route, the lines are returned. */
    final List<String> change(Target guest, OpenParameters options) throws InterruptedException {
        return GuestServices.call(guest.context(), options.values(), values -> {
            var lines = new ArrayList<String>();
            Consumer<String> log = guest.context().isCommand() ? services::print : lines::add;
            services.guests().configure(guest.caller(), type, guest.id(), values, log);
            return lines;
        });
    }

    final String power(String action, Target guest, OpenParameters options) throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                options.values(),
                values -> services.guests().power(guest.caller(), type, guest.id(), action, values));
    }

    /** Restricts {@code vms}, so that {@code pct stopall} leaves the virtual machines running. An empty list would select all guests. */
    private ProgramResult forThisType(OperationContext context, OpenParameters options, GuestServices.Call<String> call)
            throws InterruptedException {
        var own = guests.visibleTo(context.caller()).stream()
                .map(guest -> String.valueOf(guest.id()))
                .toList();
        var values = new TreeMap<>(options.values());
        var selected = Values.list(values.computeIfAbsent("vms", _ -> String.join(",", own)));
        if (!own.containsAll(selected) || selected.isEmpty() != own.isEmpty()) {
            throw OperationException.invalid(
                    "vms", "must name guests that '" + LocalGuests.program(guests.type()) + " list' shows");
        }
        return selected.isEmpty() ? ProgramResult.done() : follow(GuestServices.call(context, values, call));
    }

    final ProgramResult follow(String result) throws InterruptedException {
        return services.follow(result);
    }

    static ProgramResult done() {
        return ProgramResult.done();
    }
}

package org.quorate.guest.command;

import static org.quorate.guest.command.Operations.CALLER;

import java.util.List;
import java.util.Map;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.Guests;
import org.quorate.guest.Migrations;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;

/** The commands that {@code qm} and {@code pct} have in common. Their options are the parameters of the REST API. */
public abstract class GuestCommands {
    private final GuestQueries queries;
    private final Operations operations;
    private final Guests guests;
    private final String type;

    GuestCommands(GuestQueries queries, Operations operations) {
        this.queries = queries;
        this.operations = operations;
        guests = queries.guests();
        type = queries.type().id();
    }

    static String scope(GuestType type) {
        return type == GuestType.QEMU ? "qm" : "pct";
    }

    abstract @Nullable Migrations migrations();

    /** Prints nothing if there are no guests. */
    @Descriptor("Lists the guests of this type on this node")
    public ProgramResult list(@Descriptor("none") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return queries.list(parse("list", arguments));
    }

    /** Prints {@code status: STATE}. */
    @Descriptor("Shows whether a guest runs")
    public ProgramResult status(@Descriptor("VMID [--verbose]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return queries.status(parse("status", arguments));
    }

    /** Applies the pending changes, unless an option selects another section. */
    @Descriptor("Prints the configuration of a guest")
    public ProgramResult config(@Descriptor("VMID [--current] [--snapshot NAME]") String[] arguments)
            throws CommandFailedException {
        return queries.config(parse("config", arguments));
    }

    /** Prints one line for each current and each pending value. */
    @Descriptor("Shows the changes that the next start of a guest applies")
    public ProgramResult pending(@Descriptor("VMID") String[] arguments) throws CommandFailedException {
        return queries.pending(parse("pending", arguments));
    }

    /** Returns when the task has ended. */
    @Descriptor("Creates a guest and its volumes")
    @Audited
    public ProgramResult create(
            @Descriptor("VMID, a container's OSTEMPLATE, [--KEY VALUE]... [--start]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("create", arguments);
        long id = line.id();
        if (queries.type() == GuestType.LXC) {
            line.operandAs("ostemplate");
        }
        return operations.task(line, () -> guests.create(CALLER, type, id, line.parameters()));
    }

    /** Prints a line for each change. */
    @Descriptor("Changes the configuration of a guest")
    @Audited
    public ProgramResult set(@Descriptor("VMID [--KEY VALUE]... [--delete KEYS] [--revert KEYS]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("set", arguments);
        long id = line.id();
        return Operations.call(line, () -> {
            guests.configure(CALLER, type, id, line.parameters(), operations::print);
            return ProgramResult.done();
        });
    }

    /** Returns when the task has ended. */
    @Descriptor("Starts a guest")
    @Audited
    public ProgramResult start(@Descriptor("VMID [--skiplock]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return power("start", arguments);
    }

    /** Returns when the task has ended. */
    @Descriptor("Stops a guest at once, without a shutdown")
    @Audited
    public ProgramResult stop(@Descriptor("VMID [--skiplock]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return power("stop", arguments);
    }

    /** Returns when the task has ended. */
    @Descriptor("Asks a guest to shut down, and waits")
    @Audited
    public ProgramResult shutdown(@Descriptor("VMID [--timeout SECONDS] [--forceStop]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return power("shutdown", arguments);
    }

    /** Returns when the task has ended. */
    @Descriptor("Shuts a guest down and starts it with its pending changes")
    @Audited
    public ProgramResult reboot(@Descriptor("VMID [--timeout SECONDS]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return power("reboot", arguments);
    }

    /** Returns when the task has ended. */
    @Descriptor("Resets a virtual machine, without a shutdown")
    @Audited
    public ProgramResult reset(@Descriptor("VMID [--skiplock]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return power("reset", arguments);
    }

    /** Returns when the task has ended. */
    @Descriptor("Pauses a guest")
    @Audited
    public ProgramResult suspend(@Descriptor("VMID [--skiplock]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return power("suspend", arguments);
    }

    /** Returns when the task has ended. */
    @Descriptor("Resumes a paused guest")
    @Audited
    public ProgramResult resume(@Descriptor("VMID [--skiplock]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return power("resume", arguments);
    }

    /** Returns when the task has ended. */
    @Descriptor("Deletes a stopped guest and its volumes")
    @Audited
    public ProgramResult destroy(@Descriptor("VMID [--purge] [--destroy-unreferenced-disks]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("destroy", arguments);
        long id = line.id();
        return operations.task(line, () -> guests.destroy(CALLER, type, id, line.parameters()));
    }

    /** Prints nothing. */
    @Descriptor("Removes the lock of a guest's configuration")
    @Audited
    public ProgramResult unlock(@Descriptor("VMID") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("unlock", arguments);
        long id = line.id();
        line.finish();
        return Operations.call(line, () -> {
            guests.unlock(CALLER, type, id);
            return ProgramResult.done();
        });
    }

    /** Returns when the task has ended. */
    @Descriptor("Moves a guest to another node")
    @Audited
    public ProgramResult migrate(
            @Descriptor("VMID NODE [--online] [--restart] [--with-local-disks]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("migrate", arguments);
        long id = line.id();
        var target = line.operand("NODE");
        var service = Required.service(migrations(), "migration");
        return operations.task(line, () -> service.submit(CALLER, type, id, target, line.parameters()));
    }

    /** Returns when the task has ended. */
    @Descriptor("Starts the onboot guests of this type in their startup order")
    @Audited
    public ProgramResult startall(@Descriptor("[--vms VMIDS] [--force]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("startall", arguments);
        var parameters = ofThisType(line);
        return "".equals(parameters.get("vms"))
                ? ProgramResult.done()
                : operations.task(line, () -> guests.startAll(CALLER, parameters));
    }

    /** Returns when the task has ended. */
    @Descriptor("Shuts the guests of this type down in reverse startup order")
    @Audited
    public ProgramResult stopall(@Descriptor("[--vms VMIDS] [--timeout SECONDS] [--force-stop 0]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("stopall", arguments);
        var parameters = ofThisType(line);
        return "".equals(parameters.get("vms"))
                ? ProgramResult.done()
                : operations.task(line, () -> guests.stopAll(CALLER, parameters));
    }

    /** Serves the programs {@code qm terminal}, {@code pct console}, {@code pct enter} and {@code pct exec}, which own a terminal. */
    @Descriptor("Prints the socket or program that connects to a guest; the programs qm and pct use it")
    @Audited(arguments = 2)
    public ProgramResult attach(
            @Descriptor("terminal VMID [--iface PORT], or enter VMID [-- COMMAND...]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = parse("attach", arguments);
        var kind = line.operand("terminal or enter");
        long id = line.id();
        var details = line.take("iface").map(List::of).orElseGet(line::operands);
        line.finish();
        return switch (Operations.call(line, () -> guests.console(CALLER, type, id, kind, details))) {
            case GuestConsole.Socket socket -> described("socket", socket.path().toString());
            case GuestConsole.Program program -> described("command", program.command());
        };
    }

    private static ProgramResult described(String key, Object value) {
        return ProgramResult.of(ProgramResult.OK, GuestText.lines(Map.of(key, value)), Map.of(key, value));
    }

    private ProgramResult power(String action, String[] arguments) throws CommandFailedException, InterruptedException {
        var line = parse(action, arguments);
        long id = line.id();
        return operations.task(line, () -> guests.power(CALLER, type, id, action, line.parameters()));
    }

    /** Restricts {@code vms}, so that {@code pct stopall} leaves the virtual machines running. An empty list would select all guests. */
    private Map<String, String> ofThisType(Arguments line) throws CommandFailedException {
        var own = queries.ids().stream().map(String::valueOf).toList();
        var selected = line.take("vms").map(Values::list).orElse(own);
        if (!own.containsAll(selected) || selected.isEmpty() != own.isEmpty()) {
            throw line.error("--vms must name guests that '" + scope(queries.type()) + " list' shows");
        }
        var parameters = line.parameters();
        parameters.put("vms", String.join(",", selected));
        return parameters;
    }

    private Arguments parse(String name, String[] arguments) throws CommandFailedException {
        return new Arguments(scope(queries.type()) + " " + name, arguments);
    }
}

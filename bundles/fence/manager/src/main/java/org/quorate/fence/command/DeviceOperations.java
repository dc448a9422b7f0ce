package org.quorate.fence.command;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceEdit;
import org.quorate.fence.FenceRefusedException;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Describes the fence agents, and edits single devices and connections in the staged configuration. */
@Component
public final class DeviceOperations extends FenceProvider implements OperationProvider {
    private static final int MAX_OPTIONS_SIZE = 16_384;
    private static final String STAGED = "\nThe change takes effect with 'quorate fence commit'.";
    private static final String WITH_OPTIONS =
            STAGED + "\nIn a command, - reads KEY=VALUE lines from standard input; use that for passwords.";

    /** The parameters for the agent of a device. */
    public record AgentOptions(
            OperationContext context,

            @Secret
            @Field(
                    value =
                            "parameters of the agent, one KEY=VALUE per argument or line; an empty value removes the key",
                    pattern = "(?s).*",
                    rule = "text",
                    longest = MAX_OPTIONS_SIZE,
                    optional = true)
            List<String> options) {
        /** An error does not quote the line, which may be a secret. */
        Map<String, String> read() throws IOException {
            var parameters = new LinkedHashMap<String, String>();
            for (var option : options) {
                var text = context.isCommand() && option.equals("-") ? input(context, MAX_OPTIONS_SIZE) : option;
                for (var line : text.lines().toList()) {
                    var pair = line.split("=", 2);
                    // A password within another value would be stored in a readable file.
                    if (pair.length < 2
                            || pair[1].matches(".*\\spassw(or)?d=.*")
                            || parameters.put(pair[0], pair[1]) != null) {
                        throw OperationException.invalid(
                                "options", "must be KEY=VALUE on each line, with each key once");
                    }
                }
            }
            return parameters;
        }
    }

    /** Creates the operations. */
    @Activate
    public DeviceOperations(@Reference Demands demands) {
        super(demands);
    }

    @Operation("List the fence agents on this node.")
    @Route(value = "GET /cluster/fence/agents", view = "names")
    @Command("fence agents")
    @Allowed(AUDIT)
    public List<String> agents() {
        return fencing().agents();
    }

    @Operation(
            "Describe a fence agent and its parameters.\nAgents of the same name are listed in the order they are tried.")
    @Route(value = "GET /cluster/fence/agents/{agent}", view = "descriptions")
    @Command("fence agent {agent}")
    @Allowed(AUDIT)
    public List<FenceAgentInfo> agent(
            OperationContext context, @Field("agent name, such as fence_ipmilan") String agent)
            throws FenceRefusedException, InterruptedException {
        if (!context.isCommand() && !agents().contains(agent)) {
            throw OperationException.notFound("fence agent '" + agent + "'");
        }
        return fencing().describe(agent);
    }

    @Operation("List the devices and connections of the staged file, or else of the active one.\nSecrets are masked.")
    @Route("GET /cluster/fence/pending/devices")
    @Command(value = "fence device|connection list", view = "table")
    @Allowed(AUDIT)
    public FenceDeviceReplies.StagedDevices list() throws FenceRefusedException, InterruptedException {
        return FenceDeviceReplies.of(administration().devices());
    }

    @Operation("Stage a new fence device." + WITH_OPTIONS)
    @Route(value = "POST /cluster/fence/pending/devices", view = "change")
    @Command("fence device add {device} {agent} {options...}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange addDevice(
            @Field(
                            value = "device name",
                            pattern = "[A-Za-z0-9][A-Za-z0-9_.-]*(:[1-9][0-9]?)?",
                            rule =
                                    "letters, digits, '_', '.' and '-', beginning with a letter or digit, and optionally :NUMBER from 1 to 99",
                            longest = 128)
                    String device,
            @Field("agent name, such as fence_ipmilan") String agent,
            AgentOptions options,
            Revision revision)
            throws FenceRefusedException, InterruptedException, IOException {
        return edit(new FenceEdit.AddDevice(device, agent, options.read()), revision);
    }

    @Operation("Stage a change of the parameters of a device." + WITH_OPTIONS)
    @Route(value = "PUT /cluster/fence/pending/devices/{device}", view = "change")
    @Command("fence device set {device} {options...}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange changeDevice(@Field("device name") String device, AgentOptions options, Revision revision)
            throws FenceRefusedException, InterruptedException, IOException {
        return edit(new FenceEdit.ChangeDevice(device, options.read()), revision);
    }

    @Operation("Stage the removal of a device, with its connections and stored secrets." + STAGED)
    @Route(value = "DELETE /cluster/fence/pending/devices/{device}", view = "change")
    @Command("fence device remove {device}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange removeDevice(@Field("device name") String device, Revision revision)
            throws FenceRefusedException, InterruptedException {
        return edit(new FenceEdit.RemoveDevice(device), revision);
    }

    @Operation("Stage a connection of a device to a node." + WITH_OPTIONS)
    @Route(value = "POST /cluster/fence/pending/devices/{device}/connections", view = "change")
    @Command("fence connection add {device} {target} {options...}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange addConnection(
            @Field("device name") String device,
            @Field("node name") String target,
            AgentOptions options,
            Revision revision)
            throws FenceRefusedException, InterruptedException, IOException {
        return edit(new FenceEdit.AddConnection(device, target, options.read()), revision);
    }

    @Operation("Stage a change of the parameters of a connection." + WITH_OPTIONS)
    @Route(value = "PUT /cluster/fence/pending/devices/{device}/connections/{number}", view = "change")
    @Command("fence connection set {device} {number} {options...}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange changeConnection(
            @Field("device name") String device,
            @Field(value = "position among the connections of the device", least = 1) int number,
            AgentOptions options,
            Revision revision)
            throws FenceRefusedException, InterruptedException, IOException {
        return edit(new FenceEdit.ChangeConnection(device, number, options.read()), revision);
    }

    @Operation("Stage the removal of a connection." + STAGED)
    @Route(value = "DELETE /cluster/fence/pending/devices/{device}/connections/{number}", view = "change")
    @Command("fence connection remove {device} {number}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange removeConnection(
            @Field("device name") String device,
            @Field(value = "position among the connections of the device", least = 1) int number,
            Revision revision)
            throws FenceRefusedException, InterruptedException {
        return edit(new FenceEdit.RemoveConnection(device, number), revision);
    }

    private FenceChange edit(FenceEdit edit, Revision revision) throws FenceRefusedException, InterruptedException {
        return administration().edit(edit, revision.expected());
    }

    static List<FenceDeviceReplies.AgentName> names(List<String> result) {
        return result.stream().map(FenceDeviceReplies.AgentName::new).toList();
    }

    static List<FenceDeviceReplies.Agent> descriptions(List<FenceAgentInfo> result) {
        return result.stream().map(FenceDeviceReplies::of).toList();
    }

    static ProgramResult table(FenceDeviceReplies.StagedDevices result) {
        if (!result.problem().isEmpty()) {
            throw OperationException.conflict(result.problem());
        }
        var table = new Table("Device", "Agent", "Connection", "Node", "Options");
        for (var device : result.devices()) {
            var name = Table.printable(device.device());
            table.row(name, Table.printable(device.agent()), "-", "-", masked(device.options(), device.hidden()));
            for (var connection : device.connections()) {
                var options = masked(connection.options(), connection.hidden());
                table.row(
                        name, "-", Integer.toString(connection.number()), Table.printable(connection.node()), options);
            }
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), result);
    }

    private static String masked(Map<String, String> options, List<String> hidden) {
        var text = new StringJoiner(" ");
        options.forEach((key, value) -> text.add(key + "=" + value));
        hidden.forEach(key -> text.add(key + "=***"));
        return Table.printable(text.toString());
    }
}

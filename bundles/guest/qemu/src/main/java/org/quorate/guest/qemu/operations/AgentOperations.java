package org.quorate.guest.qemu.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.guest.qemu.Agent;
import org.quorate.guest.qemu.Machines;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Sends commands to the guest agents of this node's VMs. {@code VM.GuestAgent.Unrestricted} allows each of them. */
@Component
@UsageExitCode(2)
public final class AgentOperations implements OperationProvider {
    private static final String GET = "GET /nodes/{node}/qemu/{vmid}/agent";
    private static final String POST = "POST /nodes/{node}/qemu/{vmid}/agent";
    private static final String UNRESTRICTED = "VM.GuestAgent.Unrestricted";
    private static final String AUDIT = "VM.GuestAgent.Audit";
    private static final String FILE_SYSTEMS = "VM.GuestAgent.FileSystemMgmt";
    private static final String POWER = "shutdown|suspend-disk|suspend-hybrid|suspend-ram";
    private static final String COMMANDS =
            "fsfreeze-freeze|fsfreeze-status|fsfreeze-thaw|fstrim|get-fsinfo|get-host-name"
                    + "|get-memory-block-info|get-memory-blocks|get-osinfo|get-time|get-timezone|get-users|get-vcpus|info"
                    + "|network-get-interfaces|ping|" + POWER;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A command without arguments, for one VM. */
    public record Request(
            Caller caller,
            @Field("guest ID") Vmid vmid,

            @Field(value = "guest agent command", pattern = COMMANDS, rule = "one of " + COMMANDS)
            String command) {}

    /** The agent's reply. */
    public record Result(Object result) {}

    /** A program that runs in the guest. */
    public record Started(long pid) {}

    /** The state of a program, and its decoded output once it has exited. */
    public record ExecStatus(
            boolean exited,
            Optional<Long> exitcode,
            Optional<Long> signal,
            @JsonName("out-data") Optional<String> output,
            @JsonName("err-data") Optional<String> errors,
            @JsonName("out-truncated") Optional<Boolean> outputTruncated,
            @JsonName("err-truncated") Optional<Boolean> errorsTruncated)
            implements Reply {}

    private final VmFiles files;
    private final Machines machines;

    /** Creates the operations. */
    @Activate
    public AgentOperations(@Reference NodeIdentity self, @Reference ClusterTree tree, @Reference Machines machines) {
        files = new VmFiles(tree, self.name());
        this.machines = machines;
    }

    @Operation("List the commands of the guest agent.")
    @Route(GET)
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(@Field("guest ID") Vmid vmid, Subpaths paths) {
        return paths.entries();
    }

    @Operation("Query the guest agent. Needs VM.GuestAgent.Audit.")
    @Route(value = GET + "/info", fixed = "command=info")
    @Route(value = GET + "/network-get-interfaces", fixed = "command=network-get-interfaces")
    @Route(value = GET + "/get-fsinfo", fixed = "command=get-fsinfo")
    @Route(value = GET + "/get-host-name", fixed = "command=get-host-name")
    @Route(value = GET + "/get-memory-block-info", fixed = "command=get-memory-block-info")
    @Route(value = GET + "/get-memory-blocks", fixed = "command=get-memory-blocks")
    @Route(value = GET + "/get-osinfo", fixed = "command=get-osinfo")
    @Route(value = GET + "/get-time", fixed = "command=get-time")
    @Route(value = GET + "/get-timezone", fixed = "command=get-timezone")
    @Route(value = GET + "/get-users", fixed = "command=get-users")
    @Route(value = GET + "/get-vcpus", fixed = "command=get-vcpus")
    @Allowed(Allowed.USERS)
    public Result query(Request request) throws TreeException, InterruptedException {
        return control(request);
    }

    @Operation("Send a command to the guest agent. The privilege depends on the command.")
    @Route(value = POST + "/ping", fixed = "command=ping")
    @Route(value = POST + "/fsfreeze-status", fixed = "command=fsfreeze-status")
    @Route(value = POST + "/fsfreeze-freeze", fixed = "command=fsfreeze-freeze")
    @Route(value = POST + "/fsfreeze-thaw", fixed = "command=fsfreeze-thaw")
    @Route(value = POST + "/fstrim", fixed = "command=fstrim")
    @Route(value = POST + "/shutdown", fixed = "command=shutdown")
    @Route(value = POST + "/suspend-disk", fixed = "command=suspend-disk")
    @Route(value = POST + "/suspend-hybrid", fixed = "command=suspend-hybrid")
    @Route(value = POST + "/suspend-ram", fixed = "command=suspend-ram")
    @Allowed(Allowed.USERS)
    public Result control(Request request) throws TreeException, InterruptedException {
        var privileges = switch (request.command()) {
            case "fsfreeze-status" -> List.of(AUDIT, FILE_SYSTEMS, UNRESTRICTED);
            case "fsfreeze-freeze", "fsfreeze-thaw", "fstrim" -> List.of(FILE_SYSTEMS, UNRESTRICTED);
            default -> List.of(request.command().matches(POWER) ? "VM.PowerMgmt" : AUDIT, UNRESTRICTED);
        };
        var path = "/vms/" + request.vmid();
        if (privileges.stream().noneMatch(privilege -> request.caller().may(privilege, path))) {
            throw OperationException.forbidden(String.join(" or ", privileges) + " on " + path);
        }
        return send(request);
    }

    @Operation("Send a command to the guest agent, and print its result.")
    @Route(POST)
    @Command(value = "vm|qm agent {vmid} {command}", view = "text")
    @Command(value = "qm guest cmd {vmid} {command}", view = "text")
    @Allowed(value = UNRESTRICTED, path = VmFiles.VM)
    public Result send(Request request) throws TreeException, InterruptedException {
        return new Result(execute(request.vmid(), request.command(), Map.of()));
    }

    /** Prints a word as it is, and anything else as JSON without control characters. */
    public static ProgramResult text(Result result) {
        var json = JsonProvider.provider();
        var text = new StringWriter();
        if (result.result() instanceof String word && word.matches("\\w+")) {
            text.write(word);
        } else if (!Map.of().equals(result.result())) {
            try (var writer = json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                    .createWriter(text)) {
                writer.write(json.createArrayBuilder(List.of(result.result()))
                        .build()
                        .getFirst());
            }
        }
        var printable = text.toString().strip().replaceAll("[\\p{C}&&[^\n]]", "?");
        return ProgramResult.of(ProgramResult.OK, printable.isEmpty() ? "" : printable + "\n", result.result());
    }

    @Operation("Start a program in the guest, and return its process ID.")
    @Route(POST + "/exec")
    @Allowed(value = UNRESTRICTED, path = VmFiles.VM)
    public Started exec(
            @Field("guest ID") Vmid vmid,
            @Secret @Field(value = "the program, then each argument", pattern = "(?s).*", longest = 65_536)
                    List<String> command,
            @Name("input-data") @Secret @Field(value = "standard input", pattern = "(?s).*", longest = 65_536)
                    Optional<String> input)
            throws TreeException, InterruptedException {
        if (command.isEmpty()) {
            throw OperationException.invalid("command", "is missing; name a program");
        }
        var arguments = new HashMap<String, Object>(
                Map.of("path", command.getFirst(), "arg", command.subList(1, command.size()), "capture-output", true));
        input.ifPresent(text -> arguments.put("input-data", Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
        if (execute(vmid, "exec", arguments) instanceof Map<?, ?> reply && reply.get("pid") instanceof Long pid) {
            return new Started(pid);
        }
        throw failed(vmid, "the guest agent returned no process ID");
    }

    @Operation("Show whether a program in the guest has exited, and its output.")
    @Route(GET + "/exec-status")
    @Allowed(value = UNRESTRICTED, path = VmFiles.VM)
    public ExecStatus execStatus(@Field("guest ID") Vmid vmid, @Field("the result of exec") long pid)
            throws TreeException, InterruptedException {
        if (!(execute(vmid, "exec-status", Map.of("pid", pid)) instanceof Map<?, ?> reply)) {
            throw failed(vmid, "the guest agent returned no status");
        }
        try {
            return new ExecStatus(
                    field(reply, "exited", Boolean.class).orElse(false),
                    field(reply, "exitcode", Long.class),
                    field(reply, "signal", Long.class),
                    decoded(reply, "out-data"),
                    decoded(reply, "err-data"),
                    field(reply, "out-truncated", Boolean.class),
                    field(reply, "err-truncated", Boolean.class));
        } catch (IllegalArgumentException _) {
            throw failed(vmid, "the guest agent returned output that is not Base64");
        }
    }

    private static <T> Optional<T> field(Map<?, ?> reply, String key, Class<T> type) {
        return Optional.<Object>ofNullable(reply.get(key))
                .filter(type::isInstance)
                .map(type::cast);
    }

    private static Optional<String> decoded(Map<?, ?> reply, String key) {
        return field(reply, key, String.class)
                .map(data -> new String(Base64.getDecoder().decode(data), UTF_8));
    }

    private Object execute(Vmid vmid, String command, Map<String, ?> arguments)
            throws TreeException, InterruptedException {
        files.read(vmid);
        try {
            if (machines.pid(vmid.value()).isEmpty()) {
                throw OperationException.conflict("VM " + vmid + " is not running");
            }
            try (var agent = Agent.connect(machines.files(vmid.value()), Agent.PING_TIMEOUT)) {
                if (command.matches(POWER)) {
                    agent.trigger(command, Agent.PING_TIMEOUT);
                    return Map.of();
                }
                return agent.execute(
                        command,
                        arguments,
                        command.matches("fsfreeze-(freeze|thaw)|fstrim") ? Agent.DISK_TIMEOUT : TIMEOUT);
            }
        } catch (IOException e) {
            throw failed(vmid, String.valueOf(e.getMessage()));
        }
    }

    private static OperationException failed(Vmid vmid, String problem) {
        return new OperationException(Kind.FAILED, problem + " (VM " + vmid + ")");
    }
}

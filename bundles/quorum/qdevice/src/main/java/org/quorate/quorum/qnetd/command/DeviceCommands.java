package org.quorate.quorum.qnetd.command;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.input.LimitedInput;
import org.quorate.node.NodeProcess;
import org.quorate.quorum.QuorumDeviceSetup;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;

/** Adds and removes the QDevice. {@code setup} runs {@code pvecm}, which has the QNetd server sign a certificate over SSH and calls back the subcommands {@code request} and {@code add}. */
@Component(service = DeviceCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"qdevice"})
public final class DeviceCommands {
    private static final String FORCE = "--force";

    private final NodeProcess process;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumDeviceSetup setup;

    /** Creates the command. */
    @Activate
    public DeviceCommands(@Reference NodeProcess process) {
        this.process = process;
    }

    /** Adds or removes the QDevice, which gets a tie-breaking vote from a QNetd server. */
    @Descriptor("Adds or removes the QDevice, which gets a tie-breaking vote from a QNetd server")
    @Audited
    public ProgramResult qdevice(
            CommandSession session, @Descriptor("setup ADDRESS [--force], or remove") String[] arguments)
            throws CommandFailedException, InterruptedException, IOException {
        var verb = arguments.length == 0 ? "" : arguments[0];
        try {
            return switch (verb) {
                case "setup" -> runPvecm(arguments);
                case "remove" -> {
                    setup().remove();
                    yield ProgramResult.text("The QDevice was removed from the cluster.\n");
                }
                case "request" -> {
                    var request = setup().begin(List.of(arguments).contains(FORCE));
                    yield ProgramResult.text(
                            request.cluster() + "\n" + Base64.getEncoder().encodeToString(request.content()) + "\n");
                }
                case "add" -> {
                    add(arguments, session);
                    yield ProgramResult.text("");
                }
                default ->
                    throw new CommandFailedException(
                            "qdevice: found \"" + verb + "\", must be setup ADDRESS, or remove");
            };
        } catch (QuorumRefusedException e) {
            throw new CommandFailedException("qdevice: " + e.getMessage());
        }
    }

    /** Reads the QNetd CA certificate and the cluster's certificate from standard input, one Base64 line each. */
    private void add(String[] arguments, CommandSession session)
            throws CommandFailedException, QuorumRefusedException, InterruptedException, IOException {
        var input = new BufferedReader(
                new InputStreamReader(new LimitedInput(session.getKeyboard()), StandardCharsets.US_ASCII));
        var lines = Arrays.asList(input.readLine(), input.readLine());
        if (arguments.length != 2 || lines.contains(null)) {
            throw new CommandFailedException(
                    "qdevice add: expected the address as argument and two certificates on standard input");
        }
        try {
            setup().add(
                            arguments[1],
                            Base64.getDecoder().decode(lines.getFirst()),
                            Base64.getDecoder().decode(lines.getLast()));
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException("qdevice add: the certificates are not valid Base64: " + e.getMessage());
        }
    }

    /** Runs {@code pvecm qdevice} without input, so that it cannot prompt. */
    private ProgramResult runPvecm(String[] arguments) throws CommandFailedException, InterruptedException {
        try {
            var program = process.pvecm(Stream.concat(Stream.of("qdevice"), Arrays.stream(arguments))
                            .toList())
                    .redirectErrorStream(true)
                    .redirectInput(new File("/dev/null"))
                    .start();
            var output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = program.waitFor();
            return code == 0 ? ProgramResult.text(output) : new ProgramResult(code, "", output, Optional.empty());
        } catch (IOException e) {
            throw new CommandFailedException("qdevice: cannot start pvecm: " + e.getMessage());
        }
    }

    private QuorumDeviceSetup setup() throws CommandFailedException {
        return Required.service(setup, "QDevice");
    }
}

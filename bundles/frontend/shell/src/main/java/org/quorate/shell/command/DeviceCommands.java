package org.quorate.shell.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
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
import org.quorate.quorum.QuorumDeviceSetup;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;

/**
 * An arbiter for the cluster. The program {@code pvecm} asks it by SSH to sign a certificate, and what the node has to do for it are words of
 * this command, too.
 */
@Component(service = DeviceCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"qdevice"})
public final class DeviceCommands {
    private static final String FORCE = "--force";

    private final MachineCommands machine;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumDeviceSetup setup;

    /** With programs of the machine. */
    @Activate
    public DeviceCommands(@Reference MachineCommands machine) {
        this.machine = machine;
    }

    /** {@code setup} as the program has it; {@code request} and {@code add} are what that asks the node. */
    @Descriptor("Adds or removes the QDevice, which gets a tie-breaking vote from a QNetd server")
    @Audited
    public ProgramResult qdevice(
            CommandSession session, @Descriptor("setup ADDRESS [--force], or remove") String[] words)
            throws CommandFailedException, InterruptedException, IOException {
        var verb = words.length == 0 ? "" : words[0];
        try {
            return switch (verb) {
                case "setup" -> machine.run("qdevice", words);
                case "remove" -> {
                    setup().remove();
                    yield ProgramResult.text("The QDevice was removed from the cluster.\n");
                }
                case "request" -> {
                    var request = setup().begin(List.of(words).contains(FORCE));
                    yield ProgramResult.text(
                            request.cluster() + "\n" + Base64.getEncoder().encodeToString(request.content()) + "\n");
                }
                case "add" -> {
                    add(words, session);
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

    /** On its input are the certificates of the arbiter's authority and of the cluster, a line of base 64 each. */
    private void add(String[] words, CommandSession session)
            throws CommandFailedException, QuorumRefusedException, InterruptedException, IOException {
        var input = new BufferedReader(
                new InputStreamReader(new LimitedInput(session.getKeyboard()), StandardCharsets.US_ASCII));
        var lines = Arrays.asList(input.readLine(), input.readLine());
        if (words.length != 2 || lines.contains(null)) {
            throw new CommandFailedException(
                    "qdevice add: expected the address as argument and two certificates on standard input");
        }
        try {
            setup().add(
                            words[1],
                            Base64.getDecoder().decode(lines.getFirst()),
                            Base64.getDecoder().decode(lines.getLast()));
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException("qdevice add: the certificates are not valid Base64: " + e.getMessage());
        }
    }

    private QuorumDeviceSetup setup() throws CommandFailedException {
        return Required.service(setup, "QDevice");
    }
}

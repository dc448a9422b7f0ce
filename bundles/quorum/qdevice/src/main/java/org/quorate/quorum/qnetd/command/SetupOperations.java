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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.input.LimitedInput;
import org.quorate.node.NodeProcess;
import org.quorate.node.demand.Demands;
import org.quorate.quorum.QuorumDeviceSetup;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.rest.Field;

/** Adds and removes the QDevice. {@code setup} runs {@code pvecm}, which has the QNetd server sign a certificate over SSH and calls back the subcommands {@code request} and {@code add}. */
@Component
public final class SetupOperations implements OperationProvider {
    private final NodeProcess process;
    private final Demands demands;

    /** Creates the command. */
    @Activate
    public SetupOperations(@Reference NodeProcess process, @Reference Demands demands) {
        this.demands = demands;
        this.process = process;
    }

    @Operation("Remove the QDevice.")
    @Command("pvecm qdevice remove")
    public ProgramResult remove() throws CommandFailedException, QuorumRefusedException, InterruptedException {
        setup().remove();
        return ProgramResult.text("The QDevice was removed from the cluster.\n");
    }

    @Operation("Print the cluster's name and a signing request, as a step of setup.")
    @Command("pvecm qdevice request")
    public ProgramResult request(@Field("replace an existing QDevice") boolean force)
            throws CommandFailedException, QuorumRefusedException, InterruptedException {
        var request = setup().begin(force);
        return ProgramResult.text(
                request.cluster() + "\n" + Base64.getEncoder().encodeToString(request.content()) + "\n");
    }

    @Operation(
            "Store the certificates, as a step of setup.\nStandard input has that of the QNetd CA and that of the cluster, one Base64 line each.")
    @Command("pvecm qdevice add {address}")
    public ProgramResult add(OperationContext context, @Field("address of the QNetd server") @Lenient String address)
            throws CommandFailedException, QuorumRefusedException, InterruptedException, IOException {
        var input = new BufferedReader(
                new InputStreamReader(new LimitedInput(context.keyboard()), StandardCharsets.US_ASCII));
        var lines = Arrays.asList(input.readLine(), input.readLine());
        if (lines.contains(null)) {
            throw new CommandFailedException("qdevice add: expected two certificates on standard input");
        }
        try {
            var base64 = Base64.getDecoder();
            setup().add(address, base64.decode(lines.getFirst()), base64.decode(lines.getLast()));
            return ProgramResult.done();
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException("qdevice add: the certificates are not valid Base64: " + e.getMessage());
        }
    }

    /** Runs {@code pvecm} without input, so that it cannot prompt. */
    @Operation("Add a QDevice, which gets a tie-breaking vote from a QNetd server.")
    @Command("pvecm qdevice setup {arguments...}")
    public ProgramResult runSetup(@Field(value = "ADDRESS [--force]", optional = true) @Lenient List<String> arguments)
            throws CommandFailedException, InterruptedException {
        try {
            var program = process.pvecm(Stream.concat(Stream.of("qdevice", "setup"), arguments.stream())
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
        return Required.service(demands.find(QuorumDeviceSetup.class).orElse(null), "QDevice");
    }
}

package org.quorate.cli.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.JoinOptions;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.Request;
import org.quorate.provisioning.RequestCodec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code pvecm worker}: executes a request from a bundle, in a process that outlives the restart of the node's framework. */
@Command(hidden = true, header = "Execute one provisioning request from standard input (internal).")
final class WorkerCommand implements Callable<Integer> {
    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Override
    public Integer call() throws StartException {
        Request request;
        JoinOptions options;
        try {
            var text = new String(new LimitedInput(System.in).readAllBytes(), StandardCharsets.UTF_8);
            request = RequestCodec.decode(text);
            options = RequestCodec.decodeOptions(text);
        } catch (IOException e) {
            throw StartException.environment("the request cannot be read: " + IoErrors.describe(e));
        } catch (ProvisioningException e) {
            throw ProvisioningBridge.translate(e);
        }
        return MembershipCommands.execute(request, options, common, new TaskLog());
    }

    /** The node redirects both output streams to the log of the task. */
    private static final class TaskLog implements Progress {
        @Override
        public void warning(String message) {
            System.err.println("warning: " + message);
        }

        @Override
        public void step(String description) {
            System.err.println(description);
        }
    }
}

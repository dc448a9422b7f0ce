package org.quorate.cli.client;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.HomeOption;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.StartException;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.InputMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate shell}. */
@Command(
        header = "Open the shell of a running node, or run one command in it.",
        description =
                "Without -c, the shell is interactive on a terminal; otherwise standard input is run as one script."
                        + " The exit code is that of the command.")
public final class ShellProgram implements Callable<Integer> {
    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable Path givenHome;

    @Option(names = "-c", paramLabel = "COMMAND", description = "Run this command and exit.")
    private @Nullable String commandText;

    @Option(names = "--json", description = "Print the result of -c as JSON.")
    private boolean json;

    @Override
    public Integer call() throws StartException {
        var home = HomeOption.resolve("quorate shell", givenHome);
        if (commandText != null) {
            var statement = json ? CommandClient.json(commandText) : commandText;
            return CommandClient.runWithInput(home, statement, CommandClient.standardInput(commandText));
        }
        if (json) {
            throw StartException.usage("quorate shell: --json requires -c; inside the shell, use json (COMMAND)");
        }
        var input = new FileInputStream(FileDescriptor.in);
        if (Boolean.getBoolean("quorate.terminal")) {
            return PromptClient.run(home, input, new FileOutputStream(FileDescriptor.out));
        }
        return CommandClient.runWithoutInput(home, script(input), false);
    }

    private static String script(InputStream input) throws StartException {
        try {
            var script = new String(new LimitedInput(input).readAllBytes(), StandardCharsets.UTF_8);
            if (OutputTerminal.hello(script, InputMode.AT_ONCE).payload().length > Frame.MAX_PAYLOAD_BYTES) {
                throw new LimitedInput.TooLargeException();
            }
            return script;
        } catch (LimitedInput.TooLargeException e) {
            throw StartException.usage("the script on standard input is " + e.getMessage() + "; split it");
        } catch (IOException e) {
            throw StartException.environment("the script on standard input cannot be read: " + e.getMessage());
        }
    }
}

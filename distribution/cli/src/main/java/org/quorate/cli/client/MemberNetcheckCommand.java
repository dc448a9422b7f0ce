package org.quorate.cli.client;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Range;
import org.quorate.launcher.StartException;
import org.quorate.netcheck.CheckPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm netcheck} on a running node. */
@Command(
        header = "Measure the network between the members.",
        description = "Without a home directory, this is the same as 'quorate netcheck'.")
final class MemberNetcheckCommand extends RemoteCommand {
    @Option(names = "--long", description = "Also run the ten-minute test, which detects failures that appear late.")
    private boolean longTest;

    @Option(names = "--multicast", description = "Also test multicast.")
    private boolean multicast;

    @Option(names = "--count", paramLabel = "N", description = "Number of packets in the full-rate test.")
    @Range(min = 1, max = CheckPlan.MOST_COUNT)
    private @Nullable Integer count;

    @Parameters(paramLabel = "NODE", description = "The nodes to test. Default: all members.")
    private List<String> nodes = new ArrayList<>();

    @Override
    ShellCommand shellCommand() throws StartException {
        return build(false);
    }

    /** The command prints progress in addition to its result, so it formats the JSON itself. */
    @Override
    String jsonCommand() throws StartException {
        return build(true).toString();
    }

    private ShellCommand build(boolean json) throws StartException {
        var command = new ShellCommand("netcheck")
                .flag("--json", json)
                .option("--count", count)
                .flag("--long", longTest)
                .flag("--multicast", multicast);
        for (var node : nodes) {
            command.argument(node);
        }
        return command;
    }
}

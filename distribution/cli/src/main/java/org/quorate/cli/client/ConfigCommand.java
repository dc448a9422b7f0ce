package org.quorate.cli.client;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm config}. */
@Command(
        header = "Preview, apply, confirm or revert a new corosync.conf.",
        description =
                "'plan FILE' shows the steps, and 'apply FILE' takes them on all nodes. With --confirm-within, every node reverts"
                        + " unless 'confirm' follows in time on a quorate node. 'revert' reverts at once, and 'status' shows the remaining time.")
final class ConfigCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "ACTION", description = "plan, apply, confirm, revert or status.")
    private String action = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The new corosync.conf, for plan and apply.")
    private @Nullable String file;

    @Option(
            names = "--confirm-within",
            paramLabel = "TIME",
            description = "Revert unless confirmed within this time, such as 90s, 2m or 1h.")
    private @Nullable String within;

    @Option(names = "--force", description = "Confirm even if a node is missing or the ring has not switched.")
    private boolean force;

    @Override
    ShellCommand shellCommand() throws StartException {
        boolean takesFile = action.equals("plan") || action.equals("apply");
        require(
                takesFile || List.of("confirm", "revert", "status").contains(action),
                "found " + action + ", must be plan, apply, confirm, revert or status");
        require(takesFile == (file != null), takesFile ? "FILE is missing" : action + " takes no FILE");
        require(within == null || action.equals("apply"), "--confirm-within is only for apply");
        require(!force || action.equals("confirm"), "--force is only for confirm");
        var command = new ShellCommand("config").argument(action);
        if (file != null) {
            command.argument(Path.of(file).toAbsolutePath().toString());
        }
        return command.option("--confirm-within", within).flag("--force", force);
    }

    private static void require(boolean condition, String problem) throws StartException {
        if (!condition) {
            throw StartException.usage("pvecm config: " + problem);
        }
    }
}

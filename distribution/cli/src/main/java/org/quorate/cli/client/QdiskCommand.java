package org.quorate.cli.client;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm qdisk}. */
@Command(
        header = "Set up, show or remove a quorum disk.",
        customSynopsis = {"pvecm qdisk [OPTIONS] setup DEVICE", "       pvecm qdisk [OPTIONS] status|remove"},
        description =
                "A quorum disk is a shared block device that gives one vote to the surviving half of the cluster. Setup formats it, and checks that all nodes use the same disk.")
final class QdiskCommand extends RemoteCommand {
    @Parameters(paramLabel = "ACTION", description = "setup DEVICE, status, or remove. Default: status.")
    private List<String> action = new ArrayList<>();

    @Option(names = "--label", paramLabel = "LABEL", description = "Find the disk by this label instead of its path.")
    private @Nullable String label;

    @Option(names = "--force", description = "Overwrite a device that holds data.")
    private boolean force;

    @Override
    ShellCommand shellCommand() throws StartException {
        var command = new ShellCommand("qdisk");
        for (var argument : action) {
            command.argument(argument);
        }
        return command.option("--label", label).flag("--force", force);
    }
}

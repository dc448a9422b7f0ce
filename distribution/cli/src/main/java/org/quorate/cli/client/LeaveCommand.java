package org.quorate.cli.client;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.LeaveRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm leave}. */
@Command(
        header = "Remove this node from its cluster and make it standalone.",
        description =
                "The files of the cluster move to a backup directory in the home. Run the command again to complete an interrupted leave. To remove another node, use 'pvecm delnode'.")
final class LeaveCommand implements Callable<Integer> {
    private static final String NAME = "pvecm leave";

    /** Accepted only to point the operator to {@code delnode}. */
    @Parameters(arity = "0..1", hidden = true)
    private @Nullable String otherNode;

    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Option(names = "--dry-run", description = "Run the checks and show what would be done; change nothing.")
    private boolean dryRun;

    @Option(
            names = "--keep-guests",
            description = "Leave although this node owns guests, and keep their configurations.")
    private boolean keepGuests;

    @Option(names = "--force", description = "Leave even if the cluster is unreachable.")
    private boolean force;

    @Option(
            names = "--name",
            paramLabel = "NODE",
            description = "Name of this node, if corosync.conf does not identify it.")
    private @Nullable String name;

    @Override
    public Integer call() throws StartException {
        if (otherNode != null) {
            throw StartException.usage(NAME + ": unexpected " + otherNode
                    + "; it acts on the local node; to remove another node, use 'pvecm delnode'");
        }
        var request = new LeaveRequest(Optional.ofNullable(name), force, keepGuests, dryRun);
        return MembershipCommands.execute(request, common, MembershipCommands.warnings(NAME));
    }
}

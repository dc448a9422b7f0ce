package org.quorate.cli.client;

import java.util.concurrent.Callable;
import org.quorate.cli.options.Range;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.CreateRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm create}. */
@Command(
        header = "Create a cluster with this node as its only member.",
        description =
                "Writes corosync.conf and a new authkey. A running standalone node restarts as a member and keeps its files.")
final class CreateCommand implements Callable<Integer> {
    private static final String NAME = "pvecm create";

    @Parameters(paramLabel = "NAME", description = "Cluster name: at most 15 letters, digits and inner hyphens.")
    private String cluster = "";

    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Mixin
    private final NodeSpecOptions node = new NodeSpecOptions();

    @Option(
            names = "--token-coefficient",
            paramLabel = "MS",
            description = "Milliseconds that each node beyond the second adds to the token timeout. Default: 125.")
    @Range(min = 0, max = CreateRequest.MAX_TOKEN_COEFFICIENT)
    private int tokenCoefficient = CreateRequest.DEFAULT_TOKEN_COEFFICIENT;

    @Option(
            names = "--link_mode",
            paramLabel = "MODE",
            description =
                    "How links are used: passive (one at a time), active (all at once) or rr (round robin). Default: passive.")
    private String linkMode = CreateRequest.DEFAULT_LINK_MODE;

    @Override
    public Integer call() throws StartException {
        var request = new CreateRequest(cluster, node.spec(NAME), tokenCoefficient, linkMode);
        return MembershipCommands.execute(request, common, MembershipCommands.warnings(NAME));
    }
}

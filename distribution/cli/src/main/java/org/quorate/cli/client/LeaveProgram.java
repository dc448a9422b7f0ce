package org.quorate.cli.client;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.ClusterDeparture.Standing;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;
import org.quorate.launcher.home.HomeTree;
import org.quorate.launcher.home.LeaveHome;

/** {@code pvecm leave}: checks, saves a backup, removes this node from its cluster, and makes it standalone. */
final class LeaveProgram {
    private static final String COMMAND = "pvecm leave";
    private static final String FORCE = "--force";
    private static final String KEEP_GUESTS = "--keep-guests";
    private static final String DRY_RUN = "--dry-run";

    private final Arguments arguments;
    private final Path home;
    private final LeaveHome files;

    private LeaveProgram(List<String> words) throws StartException {
        arguments = Arguments.parse(
                COMMAND, words, Set.of("--home", NodeName.OPTION), Set.of(FORCE, KEEP_GUESTS, DRY_RUN, Outcome.JSON));
        if (arguments.rest().size() > 1) {
            throw StartException.usage(
                    COMMAND + ": unexpected " + arguments.rest().get(1)
                            + "; it acts on the local node; to remove another node, use 'pvecm delnode'");
        }
        home = NodeSocket.home("pvecm", arguments.value("--home"));
        if (!Files.isDirectory(home.resolve("etc"))) {
            throw StartException.usage(COMMAND + ": " + home + " is not the home of a node; check --home");
        }
        files = new LeaveHome(home);
    }

    static int run(List<String> words) throws StartException {
        var program = new LeaveProgram(words);
        program.leave().print(program.arguments);
        return 0;
    }

    static StartException refusal(List<String> reasons) {
        return failure(reasons, "nothing was changed");
    }

    private static StartException failure(List<String> reasons, String conclusion) {
        return new StartException(
                StartException.ENVIRONMENT,
                Stream.concat(reasons.stream(), Stream.of(conclusion))
                        .map(line -> COMMAND + ": " + line)
                        .toList());
    }

    private Outcome leave() throws StartException {
        var unfinished = files.unfinished();
        if (unfinished.isPresent()) {
            return arguments.has(DRY_RUN)
                    ? new Outcome("An interrupted '" + COMMAND + "' would be completed.", Map.of("changed", false))
                    : finish(
                            unfinished.get(),
                            List.of("If the old cluster still lists this node, run 'pvecm delnode "
                                    + unfinished.get().node() + "' there."));
        }
        var tree = HomeTree.of(home);
        if (!LeaveChecks.isInCluster(home, tree) && (!NodeSocket.isRunning(home) || LoneNode.isStandalone(home))) {
            return new Outcome("This node is not in a cluster; nothing was changed.", Map.of("changed", false));
        }
        boolean running = NodeSocket.isRunning(home);
        var name = arguments.value(NodeName.OPTION);
        var checks = running ? LeaveChecks.ofRunning(home, tree, name) : LeaveChecks.ofStopped(home, tree, name);
        var obstacles = checks.obstacles(arguments.has(FORCE), arguments.has(KEEP_GUESTS));
        if (!obstacles.isEmpty()) {
            throw refusal(obstacles);
        }
        checks.warnings().forEach(warning -> System.err.println(COMMAND + ": warning: " + warning));
        if (arguments.has(DRY_RUN)) {
            return new Outcome(
                    checks.node() + " can leave: it would "
                            + (checks.standing() == Standing.MEMBER ? "be removed from the cluster and " : "")
                            + "become standalone. Nothing was changed.",
                    Map.of("node", checks.node(), "changed", false));
        }
        files.backUp(tree, checks.standing() != Standing.REMOVED);
        if (running && (checks.standing() == Standing.MEMBER || checks.standing() == Standing.REMOVED)) {
            withdraw();
        }
        return finish(files.decide(checks.node()), nextSteps(checks));
    }

    private void withdraw() throws StartException {
        var answer = CommandClient.ask(home, "pvecm:withdraw");
        if (answer.exitCode() != 0) {
            throw failure(
                    answer.errors().lines().toList(),
                    "the node has not left, and may have given up its votes; run '" + COMMAND
                            + "' again, or check its quorum_votes in corosync.conf to keep it");
        }
    }

    private static List<String> nextSteps(LeaveChecks checks) {
        var steps = new ArrayList<String>();
        if (checks.standing() == Standing.ISOLATED) {
            steps.add("The cluster was not contacted. If it still lists this node, run 'pvecm delnode " + checks.node()
                    + "' on a remaining node.");
        }
        if (checks.standing() != Standing.SOLE && !checks.guests().isEmpty()) {
            steps.add("The old cluster still has the configurations of this node's guests; delete nodes/"
                    + checks.node() + " there.");
        }
        return steps;
    }

    private Outcome finish(LeaveHome.Decision decision, List<String> nextSteps) throws StartException {
        var node = decision.node();
        var steps = new ArrayList<>(nextSteps);
        if (!NodeSocket.isRunning(home)) {
            files.settle();
            steps.add("Start it with 'quorate node --home " + home + " --name " + node + "'.");
        } else if (!LoneNode.restartStandalone(home, COMMAND).equals(node)) {
            steps.add("It now runs under the host name; start it with --name " + node + " to keep using nodes/" + node
                    + ".");
        }
        var lines = new ArrayList<>(List.of(
                node + " is now a standalone node. The files of the old cluster are in " + decision.backup() + "."));
        lines.addAll(steps);
        return new Outcome(
                String.join("\n", lines),
                Map.of(
                        "node",
                        node,
                        "changed",
                        true,
                        "backup",
                        decision.backup().toString(),
                        "next_steps",
                        steps));
    }
}

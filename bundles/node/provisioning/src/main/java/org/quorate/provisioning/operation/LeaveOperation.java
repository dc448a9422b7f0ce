package org.quorate.provisioning.operation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.config.ClusterDeparture.Standing;
import org.quorate.provisioning.LeaveRequest;
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.GuestStaging;
import org.quorate.provisioning.home.HomeDatabase;
import org.quorate.provisioning.home.LeaveTransaction;

/** Runs the checks, saves a backup, removes the local node from its cluster, and makes it standalone. */
final class LeaveOperation {
    private static final String COMMAND = "pvecm leave";

    private final LocalNode local;
    private final LeaveRequest request;
    private final Progress progress;
    private final Path home;
    private final LeaveTransaction files;

    LeaveOperation(LocalNode local, LeaveRequest request, Progress progress) {
        this.local = local;
        this.request = request;
        this.progress = progress;
        this.home = local.home();
        this.files = new LeaveTransaction(home);
    }

    static ProvisioningException refusal(List<String> reasons) {
        return failure(reasons, "nothing was changed");
    }

    private static ProvisioningException failure(List<String> reasons, String conclusion) {
        return new ProvisioningException(
                ProvisioningException.ENVIRONMENT,
                Stream.concat(reasons.stream(), Stream.of(conclusion))
                        .map(line -> COMMAND + ": " + line)
                        .toList());
    }

    Outcome run() throws ProvisioningException {
        if (!Files.isDirectory(home.resolve("etc"))) {
            throw ProvisioningException.usage(COMMAND + ": " + home + " is not the home of a node; check --home");
        }
        var unfinished = files.unfinished();
        if (unfinished.isPresent()) {
            return request.dryRun()
                    ? new Outcome("An interrupted '" + COMMAND + "' would be completed.", Map.of("changed", false))
                    : finish(
                            unfinished.get(),
                            List.of("If the old cluster still lists this node, run 'pvecm delnode "
                                    + unfinished.get().node() + "' there."));
        }
        var tree = HomeDatabase.of(home);
        if (!LeaveChecks.isInCluster(home, tree) && (!local.isRunning() || StandaloneNode.isStandalone(local))) {
            return new Outcome("This node is not in a cluster; nothing was changed.", Map.of("changed", false));
        }
        boolean running = local.isRunning();
        var name = request.name();
        var checks = running ? LeaveChecks.ofRunning(local, tree, name) : LeaveChecks.ofStopped(home, tree, name);
        var obstacles = checks.obstacles(request.force(), request.keepGuests());
        if (!obstacles.isEmpty()) {
            throw refusal(obstacles);
        }
        checks.warnings().forEach(progress::warning);
        var staged = new GuestStaging(home).staged();
        if (staged.exists()) {
            progress.warning(staged.directory()
                    + " has guests that were never imported; they move to the backup, and are not restored");
        }
        if (request.dryRun()) {
            return new Outcome(
                    checks.node() + " can leave: it would "
                            + (checks.standing() == Standing.MEMBER ? "be removed from the cluster and " : "")
                            + "become standalone. Nothing was changed.",
                    Map.of("node", checks.node(), "changed", false));
        }
        progress.step("Saving a backup");
        files.backUp(tree, checks.standing() != Standing.REMOVED);
        if (running && (checks.standing() == Standing.MEMBER || checks.standing() == Standing.REMOVED)) {
            progress.step("Removing the node from the cluster");
            withdraw();
        }
        return finish(files.decide(checks.node()), nextSteps(checks));
    }

    private void withdraw() throws ProvisioningException {
        var reply = local.execute("pvecm:withdraw");
        if (reply.exitCode() != 0) {
            throw failure(
                    reply.errors().lines().toList(),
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

    private Outcome finish(LeaveTransaction.Decision decision, List<String> nextSteps) throws ProvisioningException {
        var node = decision.node();
        var steps = new ArrayList<>(nextSteps);
        if (!local.isRunning()) {
            files.complete(local);
            steps.add("Start it with 'quorate node --home " + home + " --name " + node + "'.");
        } else if (!StandaloneNode.restartStandalone(local, COMMAND).equals(node)) {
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

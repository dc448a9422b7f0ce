package org.quorate.provisioning.operation;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.access.Invitation;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.JoinOptions;
import org.quorate.provisioning.JoinRequest;
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.ClusterFiles;
import org.quorate.provisioning.home.JoinTransaction;
import org.quorate.provisioning.home.LeaveTransaction;

/**
 * Asks a member to admit the local node, and installs the files that it returns. A running node restarts as a member. A failed check
 * changes nothing on either side. If the join is interrupted later, the cluster removes the pending node when its invitation expires.
 */
final class JoinOperation {
    static final String COMMAND = "pvecm add";

    private final LocalNode local;
    private final LinkProbe probe;
    private final Prompts prompts;
    private final JoinRequest request;
    private final JoinOptions options;
    private final Progress progress;
    private final JoinTransaction files;
    private final Member member;
    private final KeptGuests guests;

    JoinOperation(Provisioner provisioner, JoinRequest request, JoinOptions options, Progress progress)
            throws ProvisioningException {
        this.local = provisioner.node();
        this.probe = provisioner.probe();
        this.prompts = provisioner.prompts();
        this.request = request;
        this.options = options;
        this.progress = progress;
        this.files = new JoinTransaction(local.home());
        this.member = Member.of(request);
        this.guests = new KeptGuests(local);
    }

    static Outcome wouldComplete() {
        return new Outcome(
                "This node has joined already; the command would only complete that. Nothing was changed.",
                Map.of("changed", false));
    }

    Outcome run() throws ProvisioningException {
        var home = local.home();
        new LeaveTransaction(home).refuseIfUnfinished(COMMAND);
        if (options.keepGuests() && guests.isRepeated(member)) {
            if (!options.dryRun() && !local.isRunning()) {
                files.complete(local);
            }
            // With --force, a stopped node joins again although it has the files of a cluster.
            if (Files.exists(ClusterFiles.file(home)) && (local.isRunning() || !request.force())) {
                return options.dryRun() ? wouldComplete() : completePrevious();
            }
        }
        var running = StandaloneNode.find(local, COMMAND, request.node().name());
        guests.refuseIfStaged();
        var name = running.isPresent() ? running.get().name() : NodeSpecs.name(COMMAND, request.node());
        var links = NodeSpecs.links(COMMAND, request.node());
        NodeSpecs.checkNumbers(COMMAND, request.node(), 0);
        var checks = new JoinChecks(name, probe);
        progress.step("Checking this node, the cluster and the network");
        files.problems(options.keepGuests()).forEach(checks::problem);
        var parameters = parameters(checks.links(links));
        var cluster = check(checks, name, parameters);
        if (options.dryRun()) {
            return checks.preview(request.force(), member.host(), progress);
        }
        checks.decide(request.force(), progress);
        if (options.keepGuests()) {
            guests.begin(member);
        }
        progress.step("Adding the node to the cluster configuration");
        var response = cluster.call("POST", nodePath(name), parameters);
        try {
            stage(cluster, response, name, running.isPresent());
            if (running.isEmpty()) {
                var confirmed = cluster.tryCall("PUT", nodePath(name), Map.of());
                if (confirmed.isPresent()) { // Proxmox VE needs no confirmation
                    stage(cluster, confirmed.get(), name, false);
                }
            }
        } catch (ProvisioningException e) {
            rollBack(cluster, name);
            throw e;
        }
        if (running.isPresent()) {
            restart(running.get(), cluster);
            return joined(name);
        }
        files.complete(local);
        return installed(name);
    }

    /** Authenticates to the member and asks it. A failure also reports the problems found so far. */
    private ClusterApi check(JoinChecks checks, String name, Map<String, String> parameters)
            throws ProvisioningException {
        Member.Session session;
        try {
            session = member.connect(request, prompts);
        } catch (ProvisioningException e) {
            throw checks.with(e);
        }
        checks.cluster(session.api(), parameters);
        if (options.keepGuests()) { // last, which leaves the cluster the least time to allocate one of the IDs
            try {
                checks.guests(guests.plan(name, session));
            } catch (ProvisioningException e) {
                throw checks.with(e);
            }
        }
        return session.api();
    }

    /** The node already has the files of the cluster, and continues by itself. */
    private Outcome completePrevious() throws ProvisioningException {
        return local.isRunning()
                ? joined(StandaloneNode.nameOf(local))
                : installed(NodeSpecs.name(COMMAND, request.node()));
    }

    private Outcome joined(String name) throws ProvisioningException {
        if (options.keepGuests()) {
            progress.step("Importing the guests");
            guests.awaitImport();
            if (!files.hasCluster()) { // a rollback also deletes the staged files
                throw ProvisioningException.environment(COMMAND + ": " + name
                        + " was not admitted, and is standalone again with its guests; repeat the command");
            }
        }
        return new Outcome(
                name + " is a member of the cluster of " + member.host() + "."
                        + (options.keepGuests() ? " " + KeptGuests.IMPORTED : ""),
                fields(name));
    }

    private Outcome installed(String name) {
        var home = local.home();
        return new Outcome(
                name + " belongs to the cluster of " + member.host() + ", with the files in " + home.resolve("etc")
                        + ".\nStart it with 'quorate node --home " + home + " --name " + name
                        + "'; its votes count once it has joined."
                        + (options.keepGuests() ? " It then imports its guests." : ""),
                fields(name));
    }

    private Map<String, Object> fields(String name) {
        return Map.of("node", name, "home", local.home().toString());
    }

    private static String nodePath(String name) {
        return "cluster/config/nodes/" + name;
    }

    private void stage(ClusterApi cluster, JsonObject response, String name, boolean running)
            throws ProvisioningException {
        var configuration = cluster.text(response, "corosync_conf");
        if (running) {
            local.checkConfiguration(configuration, name);
        }
        try {
            files.stage(name, configuration, response.getString("corosync_authkey", ""), options.keepGuests());
        } catch (IOException e) {
            throw ProvisioningException.environment(COMMAND + ": " + local.home() + ": " + IoErrors.describe(e));
        }
    }

    /** Withdraws the invitation at once if the node falls back to standalone operation. */
    private void restart(StandaloneNode node, ClusterApi cluster) throws ProvisioningException {
        progress.step("Restarting the node as a cluster member");
        try {
            node.restartAsMember(COMMAND);
        } catch (ProvisioningException e) {
            if (!files.hasCluster()) {
                rollBack(cluster, node.name());
            }
            throw e;
        }
    }

    /** Undoes the join on both sides. If that fails, each side rolls back by itself when the invitation expires. */
    private void rollBack(ClusterApi cluster, String name) {
        try {
            files.discard();
            cluster.call("DELETE", nodePath(name), Map.of());
        } catch (IOException | ProvisioningException e) {
            // the caller reports the original failure
        }
    }

    private Map<String, String> parameters(SortedMap<Integer, String> addresses) {
        var parameters = new TreeMap<String, String>();
        addresses.forEach((number, address) -> parameters.put("link" + number, address));
        request.node().id().ifPresent(id -> parameters.put("nodeid", Integer.toString(id)));
        parameters.put("apiversion", Integer.toString(Invitation.API_VERSION));
        if (request.force()) {
            parameters.put("force", "1");
        }
        parameters.put("votes", Integer.toString(request.node().votes()));
        return parameters;
    }
}

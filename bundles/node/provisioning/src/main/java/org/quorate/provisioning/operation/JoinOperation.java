package org.quorate.provisioning.operation;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.access.Invitation;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.Credentials;
import org.quorate.provisioning.JoinRequest;
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.JoinTransaction;
import org.quorate.provisioning.home.LeaveTransaction;

/**
 * Asks a member to admit the local node, and installs the files that it returns. A running node restarts as a member. A failed check
 * changes nothing on either side. If the join is interrupted later, the cluster removes the pending node when its invitation expires.
 */
final class JoinOperation {
    static final String COMMAND = "pvecm add";
    private static final Pattern HOST =
            Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9][A-Za-z0-9.-]*)(?::([0-9]{1,5}))?");
    private static final String DEFAULT_PORT = "8006";
    private static final int MAX_PORT = 0xFFFF;

    private final LocalNode local;
    private final LinkProbe probe;
    private final Prompts prompts;
    private final JoinRequest request;
    private final Progress progress;
    private final JoinTransaction files;
    private final String host;
    private final String port;
    private final Optional<StandaloneNode> running;
    private final String name;

    JoinOperation(Provisioner provisioner, JoinRequest request, Progress progress) throws ProvisioningException {
        this.local = provisioner.node();
        this.probe = provisioner.probe();
        this.prompts = provisioner.prompts();
        this.request = request;
        this.progress = progress;
        this.files = new JoinTransaction(local.home());
        var address = HOST.matcher(request.host());
        if (!address.matches() || address.group(2) != null && Integer.parseInt(address.group(2)) > MAX_PORT) {
            throw ProvisioningException.usage(
                    COMMAND + ": found " + request.host() + ", must be HOST or HOST:PORT of a cluster member");
        }
        host = address.group(1);
        port = address.group(2) == null ? DEFAULT_PORT : address.group(2);
        new LeaveTransaction(local.home()).refuseIfUnfinished(COMMAND);
        running = StandaloneNode.find(local, COMMAND, request.node().name());
        name = running.isPresent() ? running.get().name() : NodeSpecs.name(COMMAND, request.node());
    }

    Outcome run() throws ProvisioningException {
        var home = local.home();
        var links = NodeSpecs.links(COMMAND, request.node());
        NodeSpecs.checkNumbers(COMMAND, request.node(), 0);
        var checks = new JoinChecks(name, probe);
        progress.step("Checking this node, the cluster and the network");
        var parameters = parameters(checks.machine(home, links));
        var cluster = connect(checks);
        checks.cluster(cluster, parameters);
        checks.decide(request.force(), progress);
        progress.step("Adding the node to the cluster configuration");
        var response = cluster.call("POST", nodePath(), parameters);
        try {
            stage(cluster, response);
            if (running.isEmpty()) {
                var confirmed = cluster.tryCall("PUT", nodePath(), Map.of());
                if (confirmed.isPresent()) { // Proxmox VE needs no confirmation
                    stage(cluster, confirmed.get());
                }
            }
        } catch (ProvisioningException e) {
            rollBack(cluster);
            throw e;
        }
        var fields = Map.<String, Object>of("node", name, "home", home.toString());
        if (running.isPresent()) {
            restart(running.get(), cluster);
            return new Outcome(name + " is a member of the cluster of " + host + ".", fields);
        }
        files.complete(local);
        return new Outcome(
                name + " belongs to the cluster of " + host + ", with the files in " + home.resolve("etc")
                        + ".\nStart it with 'quorate node --home " + home + " --name " + name
                        + "'; its votes count once it has joined.",
                fields);
    }

    private String nodePath() {
        return "cluster/config/nodes/" + name;
    }

    private void stage(ClusterApi cluster, JsonObject response) throws ProvisioningException {
        var configuration = cluster.text(response, "corosync_conf");
        if (running.isPresent()) {
            local.checkConfiguration(configuration, name);
        }
        try {
            files.stage(name, configuration, response.getString("corosync_authkey", ""));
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
                rollBack(cluster);
            }
            throw e;
        }
    }

    /** Undoes the join on both sides. If that fails, each side rolls back by itself when the invitation expires. */
    private void rollBack(ClusterApi cluster) {
        try {
            files.discard();
            cluster.call("DELETE", nodePath(), Map.of());
        } catch (IOException | ProvisioningException e) {
            // the caller reports the original failure
        }
    }

    /** Authenticates to the member. A failure also reports the problems found so far. */
    private ClusterApi connect(JoinChecks checks) throws ProvisioningException {
        var credentials = request.credentials();
        try {
            var target = switch (credentials.method()) {
                case SSH -> JoinTarget.bySsh(host);
                case TOKEN ->
                    new JoinTarget(host + ":" + port, request.fingerprint(), Optional.of(credentials.secret()));
                case PASSWORD, PROMPT -> new JoinTarget(host + ":" + port, request.fingerprint(), Optional.empty());
            };
            var cluster = new ClusterApi(target.address(), Optional.of(trustedFingerprint(target)));
            cluster.awaitReady();
            if (target.token().isPresent()) {
                cluster.useToken(target.token().get());
            } else {
                cluster.login("root@pam", password(credentials));
            }
            return cluster;
        } catch (ProvisioningException e) {
            throw checks.with(e);
        }
    }

    /** Returns the given fingerprint, or else the one that the member presents if the operator confirms it. */
    private String trustedFingerprint(JoinTarget target) throws ProvisioningException {
        if (target.fingerprint().isPresent()) {
            return target.fingerprint().get();
        }
        var found = ClusterApi.fingerprint(target.address());
        try {
            if (prompts.confirmFingerprint(target.address(), found)) {
                return found;
            }
        } catch (IOException e) {
            throw ProvisioningException.environment("the answer cannot be read: " + IoErrors.describe(e));
        }
        throw ProvisioningException.environment("the certificate of that node has the fingerprint " + found
                + ", which was not confirmed; if it is correct, answer yes or pass it with --fingerprint");
    }

    private String password(Credentials credentials) throws ProvisioningException {
        try {
            return credentials.method() == Credentials.Method.PASSWORD ? credentials.secret() : prompts.password(host);
        } catch (IOException e) {
            throw ProvisioningException.environment("the password cannot be read: " + IoErrors.describe(e));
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

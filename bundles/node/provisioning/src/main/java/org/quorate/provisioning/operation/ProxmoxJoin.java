package org.quorate.provisioning.operation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.Credentials;
import org.quorate.provisioning.JoinOptions;
import org.quorate.provisioning.JoinRequest;
import org.quorate.provisioning.NodeSpec;
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.guests.Belongings;
import org.quorate.provisioning.home.ClusterFiles;
import org.quorate.support.Programs;

/**
 * Joins a Proxmox VE host with its guests, through Proxmox VE's own {@code pvecm add}.
 *
 * <p>That program gets {@code --force}, so the guests stay in the old database until it is deleted, and an interrupted join can be repeated.
 * This class therefore makes the checks that the flag turns off. The staged files outlast this process, because the program may do so too.
 */
final class ProxmoxJoin {
    private static final String COMMAND = JoinOperation.COMMAND;
    private static final String PVECM = "/usr/bin/pvecm";

    /** Proxmox VE's {@code pvecm} holds this lock during a join. */
    private static final String PVECM_LOCK = "/var/lock/pvecm.lock";

    /** Proxmox VE's {@code pvecm} waits for quorum without a limit. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Provisioner provisioner;
    private final JoinRequest request;
    private final boolean dryRun;
    private final Progress progress;
    private final Member member;
    private final KeptGuests guests;

    ProxmoxJoin(Provisioner provisioner, JoinRequest request, JoinOptions options, Progress progress)
            throws ProvisioningException {
        this.provisioner = provisioner;
        this.request = request;
        this.dryRun = options.dryRun();
        this.progress = progress;
        member = Member.of(request);
        guests = new KeptGuests(provisioner.node());
        var method = request.credentials().method();
        if (method == Credentials.Method.TOKEN
                || method == Credentials.Method.SSH
                || !member.port().equals(Member.DEFAULT_PORT)) {
            throw ProvisioningException.usage(COMMAND + ": Proxmox VE joins through port " + Member.DEFAULT_PORT
                    + ", with the password of root@pam; omit the port, --token and --use_ssh");
        }
    }

    Outcome run() throws ProvisioningException {
        var local = provisioner.node();
        boolean repeated = guests.isRepeated(member);
        if (repeated && !dryRun) {
            // The previous pvecm may have ended with the unit stopped, or may still be replacing the database.
            execute(List.of("flock", "--wait", "120", PVECM_LOCK, "systemctl", "start", "pve-cluster"), "");
        }
        var stored = guests.staging().storedFiles();
        if (repeated && (stored.has("corosync.conf") || stored.files().isEmpty())) {
            return dryRun ? JoinOperation.wouldComplete() : complete();
        }
        var name = StandaloneNode.find(local, COMMAND, request.node().name())
                .orElseThrow(() -> ProvisioningException.environment(
                        COMMAND + ": the node is not running; run 'systemctl start pve-cluster'"))
                .name();
        boolean marked = stored.has(Belongings.originMark(name));
        if (!marked) {
            guests.refuseIfStaged();
        }
        boolean resumed = repeated && marked;
        var checks = new JoinChecks(name, provisioner.probe());
        var session = check(checks, name, resumed);
        if (dryRun) {
            return checks.preview(request.force(), member.host(), progress);
        }
        checks.decide(request.force(), progress);

        progress.step("Staging the guests");
        guests.begin(member);
        stage(name);
        progress.step("Running Proxmox VE's pvecm add");
        execute(arguments(session.fingerprint()), session.credentials().secret() + "\n");
        progress.step("Importing the guests");
        guests.awaitImport();
        return joined(name);
    }

    private Member.Session check(JoinChecks checks, String name, boolean resumed) throws ProvisioningException {
        progress.step("Checking this node and the cluster");
        NodeSpecs.checkNumbers(COMMAND, request.node(), 0);
        if (!resumed) {
            ClusterFiles.conflict(provisioner.node().home()).ifPresent(checks::problem);
        }
        checks.links(NodeSpecs.links(COMMAND, request.node()));
        checks.hostName();
        try {
            var session = member.connect(request, provisioner.prompts());
            var nodes = ApiInventory.objects(session.api().get("cluster/status")).stream()
                    .filter(entry -> ApiInventory.text(entry, "type").equals("node"))
                    .filter(entry -> ApiInventory.text(entry, "name").equals(name));
            if (nodes.anyMatch(
                    entry -> !resumed || ApiInventory.text(entry, "online").equals("1"))) {
                checks.obstacle("the cluster already has a node " + name + "; rename this host, or run 'pvecm delnode "
                        + name + "' there if that node is gone");
            }
            checks.guests(guests.plan(name, session));
            return session;
        } catch (ProvisioningException e) {
            throw checks.with(e);
        }
    }

    /** The mark goes first, because the node imports staged files into any file system without it. */
    private void stage(String name) throws ProvisioningException {
        var mark = Belongings.originMark(name);
        var put = "tree:put " + mark;
        var reply = provisioner.node().execute("echo joining | " + put);
        if (reply.exitCode() != 0) {
            throw ProvisioningException.environment(
                    COMMAND + ": cannot write " + mark + ": " + reply.errors().strip() + "; nothing was changed");
        }
        try {
            guests.staging().staged().belowProxmox().begin();
            guests.staging().stage(name);
        } catch (IOException e) {
            throw guests.failure(e);
        }
    }

    private List<String> arguments(String fingerprint) {
        var node = request.node();
        var arguments = new ArrayList<>(
                List.of(PVECM, "add", member.host().replaceAll("[\\[\\]]", ""), "--fingerprint", fingerprint));
        arguments.addAll(List.of("--force", "1"));
        node.id().ifPresent(id -> arguments.addAll(List.of("--nodeid", Integer.toString(id))));
        if (node.votes() != NodeSpec.DEFAULT_VOTES) {
            arguments.addAll(List.of("--votes", Integer.toString(node.votes())));
        }
        node.links().forEach((number, link) -> arguments.addAll(List.of("--link" + number, link.address())));
        return arguments;
    }

    /** Runs the steps that follow the replacement of the database in Proxmox VE's {@code pvecm add}. Each may be repeated. */
    private Outcome complete() throws ProvisioningException {
        progress.step("Completing the previous join");
        execute(List.of("systemctl", "start", "corosync"), "");
        guests.awaitImport();
        execute(List.of(PVECM, "updatecerts"), "");
        execute(List.of("systemctl", "reload-or-restart", "pvedaemon", "pveproxy"), "");
        return joined(StandaloneNode.nameOf(provisioner.node()));
    }

    private Outcome joined(String name) {
        return new Outcome(
                name + " is a member of the cluster of " + member.host() + ". " + KeptGuests.IMPORTED,
                Map.of("node", name, "home", provisioner.node().home().toString()));
    }

    private static void execute(List<String> command, String input) throws ProvisioningException {
        var lines = new ArrayList<String>();
        try {
            var exit = Programs.command(command)
                    .inRootDirectory()
                    .input(input.getBytes(UTF_8))
                    .mergeErrors()
                    .run(TIMEOUT);
            if (exit.status() == 0) {
                return;
            }
            lines.add("'" + String.join(" ", command) + "' has failed with exit status " + exit.status());
            exit.output().lines().forEach(lines::add);
        } catch (IOException e) {
            lines.add(IoErrors.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            lines.add("interrupted");
        }
        lines.add("the guests are kept; remove the cause, and repeat this command");
        lines.replaceAll(line -> COMMAND + ": " + line);
        throw new ProvisioningException(ProvisioningException.ENVIRONMENT, lines);
    }
}

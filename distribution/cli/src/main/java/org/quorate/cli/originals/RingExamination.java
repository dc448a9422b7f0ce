package org.quorate.cli.originals;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.cli.client.BoundedCommands;
import org.quorate.cli.client.CommandClient.Answer;
import org.quorate.cli.migrate.OriginalStack;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NodeEntry;
import org.quorate.health.Severity;
import org.quorate.health.checks.OfflineChecks;
import org.quorate.input.Excerpt;
import org.quorate.netcheck.host.Bonds;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.votequorum.ObservedVotes;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.LinkMatrix.Row;
import org.quorate.ring.LinkMatrix.Telling;

/** Examines the votes and links of a running corosync with its own tools. */
record RingExamination(OriginalStack stack, Bonds bonds, Findings findings) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_OUTPUT_CHARS = 200;

    /** Returns the vote tally, or reports why it is unknown. */
    Optional<QuorumStatus> status(Optional<ClusterConfig> config, boolean privileged) {
        var answer = run("corosync-quorumtool", "-s", "-i"); // the exit code also tells whether it is quorate
        var status = CorosyncOutput.quorum(answer.output(), id -> name(config, id));
        if (status.isEmpty() && !privileged) {
            findings.addNeedsRoot("quorum", "corosync's votes and links");
        } else if (status.isEmpty()) {
            findings.add(
                    "quorum",
                    Severity.CRITICAL,
                    "corosync is stopped or does not respond, so votes and links are not examined (corosync-quorumtool: "
                            + excerpt(answer) + ")",
                    "see 'journalctl -u corosync', and run 'systemctl start corosync'");
        }
        return status;
    }

    private static String name(Optional<ClusterConfig> config, int id) {
        return config.stream()
                .flatMap(valid -> valid.nodes().stream())
                .filter(node -> node.nodeId() == id)
                .map(NodeEntry::name)
                .findFirst()
                .orElse("node " + Integer.toUnsignedString(id));
    }

    void votes(QuorumStatus status, ClusterConfig config, ClusterMembers members) {
        ObservedVotes.explain(status, config, members)
                .ifPresentOrElse(
                        explanation -> findings.addAll("quorum", OfflineChecks.quorum(status, explanation)),
                        () -> withoutConfiguration(status));
        for (var node : members.nodes()) {
            if (!isMember(status, node.nodeId())) {
                findings.add(
                        "nodes",
                        Severity.WARNING,
                        node.name() + " is offline or unreachable",
                        "start it, or run 'quorate doctor' there and check the network");
            }
        }
    }

    /** Reports what the tally alone shows. */
    void withoutConfiguration(QuorumStatus status) {
        findings.add(
                "quorum",
                status.quorate() ? Severity.WARNING : Severity.CRITICAL,
                (status.quorate() ? "quorate: " : "no quorum: ") + status.totalVotes() + " of "
                        + status.highestExpected()
                        + " expected votes are present; single points of failure are not examined without a valid corosync.conf",
                "see 'corosync-quorumtool -s', and correct the file");
    }

    void links(QuorumStatus status, ClusterConfig config, ClusterMembers members) {
        var cells = config.totem().transport().equals("knet")
                ? knetLinks(status.localNodeId())
                : status.nodes().stream()
                        .filter(node -> node.nodeId() != status.localNodeId())
                        .map(node -> CorosyncOutput.cell(node.nodeId(), 0, true))
                        .toList();
        var rows = new ArrayList<Row>();
        for (var node : members.nodes()) {
            int id = node.nodeId();
            rows.add(
                    id == status.localNodeId()
                            ? new Row(id, node.name(), Telling.TELLS, cells)
                            : new Row(
                                    id,
                                    node.name(),
                                    isMember(status, id) ? Telling.SILENT : Telling.ABSENT,
                                    List.of()));
        }
        var unbound = new TreeMap<Integer, String>();
        members.local().addresses().forEach((link, address) -> {
            if (!LocalAddresses.system().contains(address.getAddress())) {
                unbound.put(
                        link,
                        "this machine lacks the address " + address.getAddress().getHostAddress());
            }
        });
        findings.addAll("links", OfflineChecks.links(rows, unbound));
    }

    private List<Cell> knetLinks(int localId) {
        var answer = run("corosync-cmapctl", "-m", "stats");
        if (answer.exitCode() != 0) {
            findings.add(
                    "links",
                    Severity.WARNING,
                    "the links are not examined (corosync-cmapctl: " + excerpt(answer) + ")",
                    "see 'corosync-cfgtool -n'");
        }
        return CorosyncOutput.links(answer.output(), localId);
    }

    void bonds(ClusterMembers members) {
        var addresses = members.local().addresses().values().stream()
                .map(InetSocketAddress::getAddress)
                .toList();
        findings.addAll("bonds", bonds.health(addresses));
    }

    private static boolean isMember(QuorumStatus status, int id) {
        return status.nodes().stream().anyMatch(node -> node.nodeId() == id);
    }

    private Answer run(String tool, String... arguments) {
        var line = new ArrayList<>(List.of(arguments));
        line.addFirst(stack.program(tool).toString());
        return BoundedCommands.program(line, TIMEOUT);
    }

    private static String excerpt(Answer answer) {
        return Excerpt.of((answer.output() + answer.errors()).strip().replace('\n', ' '), MAX_OUTPUT_CHARS);
    }
}

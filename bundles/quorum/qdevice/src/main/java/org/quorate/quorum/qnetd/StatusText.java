package org.quorate.quorum.qnetd;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.config.QuorumOptions;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes.Opinion;
import org.quorate.spi.quorum.Heuristics.Outcome;

/** Builds the output of {@code corosync-qdevice-tool -s}. */
final class StatusText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT);
    private static final int VALUE_COLUMN = 24;
    private static final int TAB_WIDTH = 8;

    /** A connection that the server has accepted. */
    record Link(Instant since, String tlsState) {}

    /** The last report to the quorum provider. */
    record Poll(Instant time, boolean cast) {}

    private final QnetdSettings settings;
    private final boolean verbose;
    private final StringBuilder text = new StringBuilder();

    StatusText(QnetdSettings settings, boolean verbose) {
        this.settings = settings;
        this.verbose = verbose;
    }

    void addDevice(QuorumOptions.Device device, Optional<QuorumStatus> tally, Optional<Poll> poll) {
        var members = tally.stream()
                .flatMap(status -> status.nodes().stream())
                .map(QuorumStatus.Node::nodeId)
                .toList();
        var heuristics = settings.heuristics();
        text.append("Qdevice information\n-------------------\n");
        line("Model", "Net");
        line("Node ID", Integer.toUnsignedString(settings.nodeId()));
        detail("HB interval", device.timeoutMillis() + "ms");
        detail("Sync HB interval", device.syncTimeoutMillis() + "ms");
        list("Configured node list", settings.nodes(), "");
        detail(
                "Heuristics",
                !heuristics.enabled() ? "Disabled" : heuristics.periodic() ? "Enabled" : "Enabled only on sync");
        detail("Ring ID", tally.map(QuorumStatus::ring).orElse(RingId.NONE));
        line(
                "Membership node list",
                members.stream().map(Integer::toUnsignedString).collect(Collectors.joining(", ")));
        if (verbose) {
            line("Quorate", tally.filter(QuorumStatus::quorate).isPresent() ? "Yes" : "No");
            list("Quorum node list", members, ", State = member");
            line("Expected votes", tally.map(QuorumStatus::expectedVotes).orElse(0));
            line(
                    "Last poll call",
                    poll.map(last -> time(last.time()) + (last.cast() ? " (cast vote)" : ""))
                            .orElse("Never"));
        }
    }

    void addNetSettings() {
        var net = settings.net();
        boolean lms = net.algorithm().equals("lms");
        text.append("\nQdevice-net information\n----------------------\n");
        line("Cluster name", settings.cluster());
        line("QNetd host", settings);
        detail("Connect timeout", settings.heartbeatMillis() + "ms");
        detail("HB interval", settings.heartbeatMillis() + "ms");
        detail("VQ vote timer interval", settings.heartbeatMillis() / QnetdDevice.BEATS + "ms");
        detail(
                "TLS",
                switch (net.tls()) {
                    case "off" -> "Unsupported";
                    case "required" -> "Required";
                    default -> "Supported";
                });
        line("Algorithm", lms ? "LMS" : "Fifty-Fifty split");
        line(
                "Tie-breaker",
                switch (net.tieBreaker()) {
                    case "lowest", "highest" -> "Node with " + net.tieBreaker() + " node ID";
                    default -> "Node with node ID " + net.tieBreaker();
                });
        // The session does not send this option, so the server's setting applies.
        detail("KAP Tie-breaker", lms ? "Algorithm hard-coded" : settings.keepActive() ? "Enabled" : "Server default");
    }

    void addConnection(Opinion opinion, Optional<Link> link, Outcome heuristics, Optional<Instant> lastReply) {
        detail(
                "Poll timer running",
                switch (opinion) {
                    case FOR -> "Yes (cast vote)";
                    case AGAINST -> "Yes";
                    case SILENT, UNDECIDED -> "No";
                });
        line("State", link.isPresent() ? "Connected" : "Connect failed");
        if (settings.heuristics().enabled()) {
            line(
                    "Heuristics result",
                    switch (heuristics) {
                        case PASS -> "Pass";
                        case FAIL -> "Fail";
                        case UNDEFINED -> "Undefined";
                    });
        }
        link.ifPresent(open -> {
            detail("TLS active", open.tlsState());
            detail("Connected since", time(open.since()));
            lastReply.ifPresent(reply -> detail("Echo reply received", time(reply)));
        });
    }

    private void list(String name, List<Integer> nodes, String suffix) {
        text.append(name).append(":\n");
        for (int i = 0; i < nodes.size(); i++) {
            text.append("    " + i + "\tNode ID = " + Integer.toUnsignedString(nodes.get(i)) + suffix + "\n");
        }
    }

    private void detail(String name, Object value) {
        if (verbose) {
            line(name, value);
        }
    }

    private void line(String name, Object value) {
        text.append(name + ":" + "\t".repeat(Math.ceilDiv(VALUE_COLUMN - name.length() - 1, TAB_WIDTH)) + value + "\n");
    }

    private static String time(Instant instant) {
        return TIME.format(instant.atZone(ZoneId.systemDefault()));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

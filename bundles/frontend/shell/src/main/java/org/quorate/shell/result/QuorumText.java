package org.quorate.shell.result;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.QuorumStatus.Device;
import org.quorate.quorum.advice.DeviceState;
import org.quorate.shell.result.ClusterReport.ClusterInformation;
import org.quorate.spi.command.Table;

/** The layout of {@code pvecm} and {@code corosync-quorumtool} of corosync 3. */
public final class QuorumText {
    private static final String VOTEQUORUM = "corosync_votequorum";

    /** {@code ctime(3)}: the day of the month is padded with a blank. */
    private static final DateTimeFormatter CTIME = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US);

    private static final String UNREGISTERED = "NR";

    private static final Columns ADDRESSES = new Columns(true, false, QuorumStatus.Node::address);
    private static final Columns NAMES = new Columns(false, false, QuorumStatus.Node::name);

    private static final DeviceLabels QDEVICE = new DeviceLabels("Qdevice", "Qdevice");

    private QuorumText() {}

    /** The names of the quorum device: a word for the flag and the column, and a title for its row. */
    private record DeviceLabels(String word, String title) {
        static DeviceLabels of(DeviceState device) {
            return new DeviceLabels(device.model().equals("disk") ? "Qdisk" : "Device", device.title());
        }
    }

    /**
     * How the members are shown.
     *
     * @param hex node ids are hexadecimal
     * @param device with a column for a quorum device, also if no node has one
     * @param label the last column
     */
    public record Columns(boolean hex, boolean device, Function<QuorumStatus.Node, String> label) {}

    /** Returns a report for a terminal, with decimal node IDs and a table of the members by name; empty for any other result. */
    public static Optional<String> withNames(Object result) {
        return switch (result) {
            case ClusterReport report -> Optional.of(status(report, true));
            case MembershipReport report -> Optional.of(table(report.quorum(), QDEVICE));
            default -> Optional.empty();
        };
    }

    private static String table(QuorumStatus status, DeviceLabels labels) {
        int columns = status.device().isPresent() ? 5 : 4;
        var table = new Table(Arrays.copyOf(new String[] {"Name", "ID", "Votes", "Address", labels.word()}, columns));
        for (var node : status.nodes()) {
            String[] cells = {
                Table.printable(node.name()) + (node.nodeId() == status.localNodeId() ? " (local)" : ""),
                id(node.nodeId(), false),
                Integer.toString(node.votes()),
                node.address(),
                seen(status, node.nodeId())
            };
            table.row(Arrays.copyOf(cells, columns));
        }
        status.device()
                .ifPresent(device -> table.row(
                        labels.title(),
                        "0",
                        device.cast() ? Integer.toString(device.votes()) : "0 of " + device.votes(),
                        "",
                        ""));
        return table.toString();
    }

    static String status(ClusterReport report) {
        return status(report, false);
    }

    private static String status(ClusterReport report, boolean withNames) {
        var text = new StringBuilder();
        report.cluster().ifPresent(cluster -> cluster(text, cluster));
        var labels = report.device()
                .filter(device -> !device.isQDevice())
                .map(DeviceLabels::of)
                .orElse(QDEVICE);
        quorum(text, report.quorum(), report.at(), !withNames, labels);
        if (withNames) {
            title(text.append('\n'), "Membership information");
            text.append(table(report.quorum(), labels));
        } else {
            membership(text, report.quorum(), ADDRESSES, labels);
        }
        // With a QDevice that votes, the output is exactly that of Proxmox VE.
        report.device()
                .filter(device -> !device.isQDevice() || !device.voting())
                .ifPresent(device -> device(text, device));
        if (!report.problems().isEmpty()) {
            title(text.append('\n'), "Cluster file system problems");
            report.problems().forEach(problem -> text.append(problem.node() + ": " + problem.message() + "\n"));
        }
        return text.toString();
    }

    static String votes(QuorumStatus status, ZonedDateTime at) {
        return report(status, at, NAMES);
    }

    static String nodes(MembershipReport report) {
        return members(report.quorum(), NAMES);
    }

    /** {@code corosync-quorumtool -s}. */
    public static String report(QuorumStatus status, ZonedDateTime at, Columns columns) {
        var text = new StringBuilder();
        quorum(text, status, at, columns.hex(), QDEVICE);
        membership(text, status, columns, QDEVICE);
        return text.toString();
    }

    /** {@code corosync-quorumtool -l}. */
    public static String members(QuorumStatus status, Columns columns) {
        var text = new StringBuilder();
        membership(text, status, columns, QDEVICE);
        return text.toString();
    }

    private static void cluster(StringBuilder text, ClusterInformation cluster) {
        title(text, "Cluster information");
        line(text, "Name:", cluster.name());
        line(text, "Config Version:", Long.toString(cluster.configVersion()));
        line(text, "Transport:", cluster.transport());
        line(text, "Secure auth:", cluster.secureAuth() ? "on" : "off");
        text.append('\n');
    }

    private static void quorum(
            StringBuilder text, QuorumStatus status, ZonedDateTime at, boolean hex, DeviceLabels labels) {
        boolean votequorum = status.provider().equals(VOTEQUORUM);
        title(text, "Quorum information");
        line(text, "Date:", CTIME.format(at));
        line(text, "Quorum provider:", status.provider());
        line(text, "Nodes:", Integer.toString(status.nodes().size()));
        line(text, "Node ID:", id(status.localNodeId(), hex));
        line(
                text,
                "Ring ID:",
                votequorum
                        ? status.ring().toString()
                        : Long.toHexString(status.ring().sequence()));
        line(text, "Quorate:", status.quorate() ? "Yes" : "No");
        if (!votequorum) {
            return;
        }
        text.append('\n');
        title(text, "Votequorum information");
        line(text, "Expected votes:", Integer.toString(status.expectedVotes()));
        line(text, "Highest expected:", Integer.toString(status.highestExpected()));
        line(text, "Total votes:", Integer.toString(status.totalVotes()));
        line(text, "Quorum:", status.quorum() + " " + (status.quorate() ? " " : "Activity blocked"));
        var flags = new StringBuilder();
        for (QuorumStatus.Flag flag : QuorumStatus.Flag.values()) {
            if (status.flags().contains(flag)) {
                flags.append(flag == QuorumStatus.Flag.QDEVICE ? labels.word() : flag.label())
                        .append(' ');
            }
        }
        line(text, "Flags:", flags.toString());
    }

    private static void device(StringBuilder text, DeviceState device) {
        title(text.append('\n'), device.title() + " information");
        line(text, "Device:", device.name().isEmpty() ? "unknown" : device.name());
        line(text, "Voting:", device.voting() ? "Yes" : "No");
        line(text, "Reason:", device.reason());
        device.remedies().forEach(remedy -> line(text, "Remedy:", remedy));
    }

    private static void membership(StringBuilder text, QuorumStatus status, Columns columns, DeviceLabels labels) {
        text.append('\n');
        title(text, "Membership information");
        boolean device = columns.device() || status.device().isPresent();
        text.append(
                device ? "    Nodeid      Votes %10s Name\n".formatted(labels.word()) : "    Nodeid      Votes Name\n");
        for (QuorumStatus.Node node : status.nodes()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%10s %10d %s%s%s%n",
                    id(node.nodeId(), columns.hex()),
                    node.votes(),
                    device ? String.format(Locale.ROOT, "%10s ", seen(status, node.nodeId())) : "",
                    columns.label().apply(node),
                    node.nodeId() == status.localNodeId() ? " (local)" : ""));
        }
        status.device()
                .ifPresent(qdevice -> text.append(String.format(
                        Locale.ROOT,
                        "%10s %10d            %s%s%n",
                        id(0, columns.hex()),
                        qdevice.cast() ? qdevice.votes() : 0,
                        labels.title(),
                        qdevice.cast() ? "" : " (votes " + qdevice.votes() + ")")));
    }

    private static String seen(QuorumStatus status, int nodeId) {
        return status.device().map(Device::seen).orElse(Map.of()).getOrDefault(nodeId, UNREGISTERED);
    }

    private static String id(int nodeId, boolean hex) {
        return hex ? String.format(Locale.ROOT, "0x%08x", nodeId) : Integer.toUnsignedString(nodeId);
    }

    private static void title(StringBuilder text, String title) {
        text.append(title).append('\n').repeat('-', title.length()).append('\n');
    }

    private static void line(StringBuilder text, String label, String value) {
        text.append(String.format(Locale.ROOT, "%-17s %s%n", label, value));
    }
}

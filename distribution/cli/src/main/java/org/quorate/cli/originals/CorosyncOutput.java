package org.quorate.cli.originals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.RingId;

/** Parses the output of corosync's tools. */
final class CorosyncOutput {
    private static final String VOTEQUORUM = "corosync_votequorum";

    /** The columns are the ID, the votes, the QDevice flags if a QDevice is registered, and the name. */
    private static final Pattern MEMBER =
            Pattern.compile("(?m)^ *([1-9][0-9]{0,9}) +(?:([0-9]{1,9}) +)?(?:(NR|N?A,N?V,N?MW) +)?\\S.*$");

    /** The first number is the votes that count now. The second is present only if they do not. */
    private static final Pattern DEVICE =
            Pattern.compile("(?m)^ *0 +([0-9]{1,9}) +\\S+(?: \\(votes ([0-9]{1,9})\\))? *$");

    private static final Pattern LINK =
            Pattern.compile("(?m)^stats\\.knet\\.node([0-9]{1,9})\\.link([0-7])\\.connected \\(\\w+\\) = ([01])$");

    private CorosyncOutput() {}

    /**
     * Parses {@code corosync-quorumtool -s -i}. Returns empty if the output has no status.
     *
     * @param names returns the name of a node ID
     */
    static Optional<QuorumStatus> quorum(String output, IntFunction<String> names) {
        var localId = value(output, "Node ID");
        var quorate = value(output, "Quorate");
        if (!localId.matches("[0-9]{1,10}") || quorate.isEmpty()) {
            return Optional.empty();
        }
        var nodes = new ArrayList<QuorumStatus.Node>();
        var seen = new HashMap<Integer, String>();
        for (var row : MEMBER.matcher(output).results().toList()) {
            int id = (int) Long.parseLong(row.group(1));
            nodes.add(new QuorumStatus.Node(
                    id, row.group(2) == null ? 0 : Integer.parseInt(row.group(2)), names.apply(id), ""));
            if (row.group(3) != null) {
                seen.put(id, row.group(3));
            }
        }
        var device = DEVICE.matcher(output)
                .results()
                .findFirst()
                .map(row -> new QuorumStatus.Device(
                        Integer.parseInt(row.group(row.group(2) == null ? 1 : 2)),
                        Integer.parseInt(row.group(1)) > 0,
                        seen));
        var labels = List.of(value(output, "Flags").split(" "));
        var flags = EnumSet.allOf(QuorumStatus.Flag.class);
        flags.removeIf(flag -> !labels.contains(flag.label()));
        return Optional.of(new QuorumStatus(
                value(output, "Quorum provider").equals(VOTEQUORUM) ? VOTEQUORUM : QuorumStatus.NO_PROVIDER,
                (int) Long.parseLong(localId),
                RingId.NONE,
                quorate.equals("Yes"),
                number(output, "Expected votes"),
                number(output, "Highest expected"),
                number(output, "Total votes"),
                number(output, "Quorum"),
                flags,
                nodes,
                device));
    }

    /** Parses the links to other nodes from {@code corosync-cmapctl -m stats}. Only the transport knet has them. */
    static List<Cell> links(String output, int localId) {
        return LINK.matcher(output)
                .results()
                .map(row -> cell(
                        Integer.parseInt(row.group(1)),
                        Integer.parseInt(row.group(2)),
                        row.group(3).equals("1")))
                .filter(cell -> cell.nodeId() != localId)
                .sorted(Comparator.comparingInt(Cell::nodeId).thenComparingInt(Cell::link))
                .toList();
    }

    /** Returns a link without measurements. */
    static Cell cell(int nodeId, int link, boolean connected) {
        return new Cell(nodeId, link, connected, false, false, connected, 0, 0, 0, 0);
    }

    private static String value(String output, String label) {
        return output.lines()
                .filter(line -> line.startsWith(label + ":"))
                .map(line -> line.substring(label.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** Ignores a remark after the number, such as "Activity blocked". */
    private static int number(String output, String label) {
        var digits = value(output, label).split(" ", 2)[0];
        return digits.matches("[0-9]{1,9}") ? Integer.parseInt(digits) : 0;
    }
}

package org.quorate.matrix;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.LinkMatrix;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** Shows the state of the links between all nodes. */
@Component
public final class LinkOperations implements OperationProvider {
    private static final double NANOS_A_MICRO = 1000;

    private final Demands demands;

    /** A row for each node, and the inconsistencies between the rows. */
    public record Matrix(List<String> findings, List<Row> nodes) implements Reply {}

    /** The links of one node; {@code telling} states whether the node reports them. */
    public record Row(String node, String telling, List<Link> links) implements Reply {}

    /** A link to another node, with measurements if the transport takes any. */
    public record Link(
            String node,
            int link,
            boolean connected,
            @Inline Optional<Quality> quality) implements Reply {}

    /** The measurements of a link. Times are in microseconds, and {@code loss} ranges from 0 to 1. */
    public record Quality(boolean used, int mtu, double roundtrip, double jitter, double loss) implements Reply {}

    /** Creates the operations. */
    @Activate
    public LinkOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    @Operation("Show the links between all nodes, and the pairs that disagree about a link.")
    @Route(value = "GET /cluster/links", view = "reply")
    @Command("ring matrix")
    @Allowed("Sys.Audit")
    public LinkMatrix matrix() {
        return demands.find(ClusterLinks.class)
                .orElseThrow(() -> new OperationException(
                        OperationException.Kind.MISSING,
                        "this node has no links, because it does not run a ring; see 'quorate status'"))
                .matrix();
    }

    static Matrix reply(LinkMatrix result) {
        var names = new TreeMap<Integer, String>();
        result.rows().forEach(row -> names.put(row.nodeId(), row.name()));
        var rows = result.rows().stream()
                .map(row -> new Row(
                        row.name(),
                        row.telling().name().toLowerCase(Locale.ROOT),
                        row.cells().stream().map(cell -> link(cell, names)).toList()))
                .toList();
        return new Matrix(result.findings(), rows);
    }

    private static Link link(Cell cell, Map<Integer, String> names) {
        var quality = new Quality(
                cell.used(),
                cell.mtuBytes(),
                cell.roundTripNanos() / NANOS_A_MICRO,
                cell.jitterNanos() / NANOS_A_MICRO,
                cell.lossShare());
        return new Link(
                names.getOrDefault(cell.nodeId(), Integer.toUnsignedString(cell.nodeId())),
                cell.link(),
                cell.connected(),
                cell.measured() ? Optional.of(quality) : Optional.empty());
    }
}

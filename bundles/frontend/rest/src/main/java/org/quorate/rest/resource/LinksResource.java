package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/links}: the state of the links between all nodes. Proxmox VE has no such route. */
@Component(service = LinksResource.class)
@JakartarsResource
@Path("cluster/links")
public final class LinksResource {
    private static final double NANOS_A_MICRO = 1000;

    private final ClusterLinks links;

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

    /** Creates the resource. */
    @Activate
    public LinksResource(@Reference ClusterLinks links) {
        this.links = links;
    }

    /** Returns the link matrix. */
    @GET
    @Allowed("Sys.Audit")
    public Matrix links() {
        var matrix = links.matrix();
        var names = new TreeMap<Integer, String>();
        matrix.rows().forEach(row -> names.put(row.nodeId(), row.name()));
        var rows = matrix.rows().stream()
                .map(row -> new Row(
                        row.name(),
                        row.telling().name().toLowerCase(Locale.ROOT),
                        row.cells().stream().map(cell -> link(cell, names)).toList()))
                .toList();
        return new Matrix(matrix.findings(), rows);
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

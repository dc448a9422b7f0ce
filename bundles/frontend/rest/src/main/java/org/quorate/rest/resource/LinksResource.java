package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/links}: what each node tells of its links to the others. Not in the original. */
@Component(service = LinksResource.class)
@JakartarsResource
@Path("cluster/links")
public final class LinksResource {
    private static final double NANOS_A_MICRO = 1000;

    private final ClusterLinks links;

    /** Shows these. */
    @Activate
    public LinksResource(@Reference ClusterLinks links) {
        this.links = links;
    }

    /** Rows of nodes, and in {@code findings} what does not fit together. */
    @GET
    @Allowed("Sys.Audit")
    public Map<String, Object> links() {
        var matrix = links.matrix();
        var names = new TreeMap<Integer, String>();
        matrix.rows().forEach(row -> names.put(row.nodeId(), row.name()));
        return Map.of(
                "findings",
                matrix.findings(),
                "nodes",
                matrix.rows().stream()
                        .map(row -> Map.of(
                                "node",
                                row.name(),
                                "telling",
                                row.telling().name().toLowerCase(Locale.ROOT),
                                "links",
                                row.cells().stream()
                                        .map(cell -> link(cell, names))
                                        .toList()))
                        .toList());
    }

    /** Times are in microseconds; they are there if the transport measures. */
    private static Map<String, Object> link(Cell cell, Map<Integer, String> names) {
        var link = new TreeMap<String, Object>(Map.of(
                "node", names.getOrDefault(cell.nodeId(), Integer.toUnsignedString(cell.nodeId())),
                "link", cell.link(),
                "connected", cell.connected()));
        if (cell.measured()) {
            link.put("used", cell.used());
            link.put("mtu", cell.mtuBytes());
            link.put("roundtrip", cell.roundTripNanos() / NANOS_A_MICRO);
            link.put("jitter", cell.jitterNanos() / NANOS_A_MICRO);
            link.put("loss", cell.lossShare());
        }
        return link;
    }
}

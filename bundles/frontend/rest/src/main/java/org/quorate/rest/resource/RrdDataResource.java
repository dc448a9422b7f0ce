package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.timeseries.TimeSeries;

/** {@code rrddata} below a node, a guest or a storage. */
@Component(service = RrdDataResource.class)
@JakartarsResource
@Path("nodes/{node}")
public final class RrdDataResource {

    /** One interval, which ends at {@code time}. Unknown values are omitted. */
    public record Row(long time, @Inline Map<String, Object> values) implements Reply {}

    private final TimeSeries series;

    /** Creates the resource. */
    @Activate
    public RrdDataResource(@Reference TimeSeries series) {
        this.series = series;
    }

    /** Returns the recorded measurements of the node. */
    @GET
    @Path("rrddata")
    @Allowed(value = "Sys.Audit", path = "/nodes/{node}")
    public List<Row> node(@PathParam("node") @Field("node name") String node, @BeanParam RrdPeriod period)
            throws IOException {
        return rows(series.node(node, period.timeframe(), period.consolidation()));
    }

    /** Returns the recorded measurements of a guest, for the resources that own the paths of guests. */
    public static List<Row> guest(TimeSeries series, long vmid, RrdPeriod period) throws IOException {
        return rows(series.guest(vmid, period.timeframe(), period.consolidation()));
    }

    /** Returns the recorded measurements of a storage on the node. */
    @GET
    @Path("storage/{storage}/rrddata")
    @Allowed(value = "Datastore.Audit", path = "/storage/{storage}")
    public List<Row> storage(
            @PathParam("node") @Field("node name") String node,
            @PathParam("storage")
                    @Field(value = "storage ID", pattern = "[A-Za-z][A-Za-z0-9_.-]*", rule = "a storage ID")
                    String storage,
            @BeanParam RrdPeriod period)
            throws IOException {
        return rows(series.storage(node, storage, period.timeframe(), period.consolidation()));
    }

    static List<Row> rows(List<TimeSeries.Row> rows) {
        return rows.stream()
                .map(row -> new Row(row.time(), Map.copyOf(row.values())))
                .toList();
    }
}

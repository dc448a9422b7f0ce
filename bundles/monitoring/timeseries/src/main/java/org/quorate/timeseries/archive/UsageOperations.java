package org.quorate.timeseries.archive;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.timeseries.TimeSeries;
import org.quorate.timeseries.TimeSeries.Consolidation;
import org.quorate.timeseries.TimeSeries.Timeframe;

/** Reads the recorded measurements. */
@Component
public final class UsageOperations implements OperationProvider {
    private final TimeSeries series;

    /** One interval, which ends at {@code time}. Unknown values are omitted. */
    public record Row(long time, @Inline Map<String, Object> values) implements Reply {}

    /** The period to read, and how the samples of an interval are combined. */
    public record Period(
            @Field("period") Timeframe timeframe,

            @Field(value = "consolidation", pattern = "AVERAGE|MAX", rule = "AVERAGE or MAX") @Default("AVERAGE")
            String cf) {
        Consolidation consolidation() {
            return Consolidation.valueOf(cf);
        }
    }

    /** Creates the operations. */
    @Activate
    public UsageOperations(@Reference TimeSeries series) {
        this.series = series;
    }

    @Operation("Show the recorded load, memory, token rotation time and link latency of the cluster.")
    @Route("GET /cluster/rrddata")
    @Command(value = "metrics usage cluster", defaults = "timeframe=hour")
    @Allowed("Sys.Audit")
    public List<Row> cluster(Period period) throws IOException {
        return rows(series.cluster(period.timeframe, period.consolidation()));
    }

    @Operation("Show the recorded measurements of a node.")
    @Route("GET /nodes/{node}/rrddata")
    @Command(value = "metrics usage node {node}", defaults = "timeframe=hour")
    @Allowed(value = "Sys.Audit", path = "/nodes/{node}")
    public List<Row> node(@Field("node name") String node, Period period) throws IOException {
        return rows(series.node(node, period.timeframe, period.consolidation()));
    }

    @Operation("Show the recorded measurements of a guest.")
    @Route("GET /nodes/{node}/qemu/{vmid}/rrddata")
    @Route("GET /nodes/{node}/lxc/{vmid}/rrddata")
    @Command(value = "metrics usage guest {vmid}", defaults = "timeframe=hour")
    @Allowed(value = "VM.Audit", path = "/vms/{vmid}")
    public List<Row> guest(@Field("guest ID") Vmid vmid, Period period) throws IOException {
        return rows(series.guest(vmid.value(), period.timeframe, period.consolidation()));
    }

    @Operation("Show the recorded measurements of a storage on a node.")
    @Route("GET /nodes/{node}/storage/{storage}/rrddata")
    @Command(value = "metrics usage storage {node} {storage}", defaults = "timeframe=hour")
    @Allowed(Allowed.USERS)
    public List<Row> storage(
            Caller caller,
            @Field("node name") String node,
            @Field(value = "storage ID", pattern = "[A-Za-z][A-Za-z0-9_.-]*", rule = "a storage ID") String storage,
            Period period)
            throws IOException {
        var path = "/storage/" + storage;
        if (!caller.may("Datastore.Audit", path) && !caller.may("Datastore.AllocateSpace", path)) {
            throw OperationException.forbidden("Datastore.Audit or Datastore.AllocateSpace on " + path);
        }
        return rows(series.storage(node, storage, period.timeframe, period.consolidation()));
    }

    private static List<Row> rows(List<TimeSeries.Row> rows) {
        return rows.stream()
                .map(row -> new Row(row.time(), Map.copyOf(row.values())))
                .toList();
    }
}

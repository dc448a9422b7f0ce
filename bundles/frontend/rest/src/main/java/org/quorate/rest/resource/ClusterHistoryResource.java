package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.rest.Allowed;
import org.quorate.timeseries.TimeSeries;

/** {@code /cluster/rrddata}: the history of the cluster, as this node observed it. Proxmox VE has no such route. */
@Component(service = ClusterHistoryResource.class)
@JakartarsResource
@Path("cluster/rrddata")
public final class ClusterHistoryResource {
    private final TimeSeries series;

    /** Creates the resource. */
    @Activate
    public ClusterHistoryResource(@Reference TimeSeries series) {
        this.series = series;
    }

    /** Returns the recorded load, memory, token rotation time and link latency. */
    @GET
    @Allowed("Sys.Audit")
    public List<RrdDataResource.Row> history(@BeanParam RrdPeriod period) throws IOException {
        return RrdDataResource.rows(series.cluster(period.timeframe(), period.consolidation()));
    }
}

package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.health.Health;
import org.quorate.health.report.HealthReport;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/health}: the findings of {@code quorate doctor}. Proxmox VE has no such route. */
@Component(service = HealthResource.class)
@JakartarsResource
@Path("cluster/health")
public final class HealthResource {
    private final Health health;

    /** The findings, worst first; {@code status} is {@code ok}, {@code warning} or {@code critical}. */
    public record Report(String status, List<Item> findings) implements Reply {}

    /** One finding; {@code nodes} is empty if it concerns the whole cluster. */
    public record Item(String severity, String check, List<String> nodes, String message, String remedy, boolean stale)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public HealthResource(@Reference Health health) {
        this.health = health;
    }

    /** Returns the findings of all nodes. */
    @GET
    @Allowed("Sys.Audit")
    public Report health() {
        var report = new HealthReport(health.cluster());
        return new Report(
                report.status(),
                report.findings().stream()
                        .map(entry -> new Item(
                                HealthReport.label(entry.finding().severity()),
                                entry.check(),
                                entry.nodes(),
                                entry.finding().message(),
                                entry.finding().remedy(),
                                entry.stale()))
                        .toList());
    }
}

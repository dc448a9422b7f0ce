package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE}: one node. Requests are forwarded to that node. */
@Component(service = NodeResource.class)
@JakartarsResource
@Path("nodes/{node}")
public final class NodeResource {
    private static final String AUDIT = "Sys.Audit";
    private static final String PLACE = "/nodes/{node}";

    private final Machine machine = new Machine(java.nio.file.Path.of("/proc"));

    /** The clock of a node, in seconds since 1970; {@code localtime} includes the offset of the time zone. */
    public record Time(String timezone, long time, long localtime) implements Reply {}

    /** The subscription status of a node. */
    public record Subscription(String status, String message) implements Reply {}

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(@PathParam("node") @Field("node name") String node) {
        return IndexEntry.of(
                "disks",
                "dns",
                "file-history",
                "firewall",
                "lxc",
                "network",
                "qemu",
                "replication",
                "rrddata",
                "startall",
                "status",
                "stopall",
                "storage",
                "subscription",
                "tasks",
                "terminals",
                "time",
                "version");
    }

    /** Returns the load, memory and disk usage. */
    @GET
    @Path("status")
    @Allowed(value = AUDIT, path = PLACE)
    public Machine.Status status(@PathParam("node") @Field("node name") String node) throws IOException {
        return machine.status();
    }

    /** Returns the status of a Proxmox VE node without a subscription, because Quorate has none. */
    @GET
    @Path("subscription")
    @Allowed(Allowed.USERS)
    public Subscription subscription(@PathParam("node") @Field("node name") String node) {
        return new Subscription("notfound", "Quorate does not use subscriptions");
    }

    /** Returns the time and the time zone. */
    @GET
    @Path("time")
    @Allowed(value = AUDIT, path = PLACE)
    public Time time(@PathParam("node") @Field("node name") String node) {
        var now = Instant.now();
        var zone = ZoneId.systemDefault();
        return new Time(
                zone.getId(),
                now.getEpochSecond(),
                now.getEpochSecond() + zone.getRules().getOffset(now).getTotalSeconds());
    }
}

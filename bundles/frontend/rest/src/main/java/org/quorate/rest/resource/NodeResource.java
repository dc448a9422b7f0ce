package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE}: one machine, which answers itself whichever node is asked. */
@Component(service = NodeResource.class)
@JakartarsResource
@Path("nodes/{node}")
public final class NodeResource {
    private static final String AUDIT = "Sys.Audit";
    private static final String PLACE = "/nodes/{node}";

    private final Machine machine = new Machine();

    /** What there is below this path. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Map<String, String>> index(@PathParam("node") @Field("its name") String node) {
        return Stream.of("status", "tasks", "time", "version")
                .map(name -> Map.of("name", name))
                .toList();
    }

    /** Its load and its memory. */
    @GET
    @Path("status")
    @Allowed(value = AUDIT, path = PLACE)
    public Map<String, Object> status(@PathParam("node") @Field("its name") String node) throws IOException {
        return machine.status();
    }

    /** Its clock. */
    @GET
    @Path("time")
    @Allowed(value = AUDIT, path = PLACE)
    public Map<String, Object> time(@PathParam("node") @Field("its name") String node) {
        var now = Instant.now();
        var zone = ZoneId.systemDefault();
        return Map.of(
                "timezone",
                zone.getId(),
                "time",
                now.getEpochSecond(),
                "localtime",
                now.getEpochSecond() + zone.getRules().getOffset(now).getTotalSeconds());
    }

    /** That of its software. */
    @GET
    @Path("version")
    @Allowed(Allowed.USERS)
    public Map<String, Object> version(@PathParam("node") @Field("its name") String node) {
        return VersionResource.ofThisSoftware();
    }
}

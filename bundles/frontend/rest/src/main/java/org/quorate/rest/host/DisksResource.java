package org.quorate.rest.host;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE/disks}: the local disks. Callers need {@code Sys.Audit} on the node or on {@code /}. */
@Component(service = DisksResource.class, configurationPid = HostSettings.PID)
@JakartarsResource
@Path("nodes/{node}/disks")
public final class DisksResource {
    private static final String AUDIT = "Sys.Audit";

    private final Disks disks;

    /** Creates the resource. */
    @Activate
    public DisksResource(HostSettings settings) {
        var timeout = Duration.ofSeconds(Math.max(1, settings.disk_timeout_seconds()));
        disks = new Disks(new JsonProgram(settings.lsblk(), timeout), new JsonProgram(settings.smartctl(), timeout));
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(@PathParam("node") @Field("node name") String node) {
        return IndexEntry.of("list", "smart");
    }

    /** Lists the disks. */
    @GET
    @Path("list")
    @Allowed(Allowed.USERS)
    public List<Disks.Listed> list(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("include-partitions") @DefaultValue("0") @Field(value = "also list partitions", optional = true)
                    boolean partitions,
            @QueryParam("skipsmart") @DefaultValue("0") @Field(value = "do not read the health", optional = true)
                    boolean skipSmart,
            @QueryParam("type")
                    @Field(value = "list only unused disks", pattern = "unused", rule = "unused", optional = true)
                    @Nullable
                    String type,
            @Context SecurityContext security)
            throws InterruptedException {
        authorize(security, node);
        return disks.list(partitions, !skipSmart).stream()
                .filter(listed -> type == null || listed.disk().used().isEmpty())
                .toList();
    }

    /** Returns the SMART data of a disk. */
    @GET
    @Path("smart")
    @Allowed(Allowed.USERS)
    public Smart smart(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("disk")
                    @Field(
                            value = "block device",
                            pattern = "/dev/[A-Za-z0-9/_-]+",
                            rule = "a device, such as /dev/sda")
                    String disk,
            @QueryParam("healthonly") @DefaultValue("0") @Field(value = "return only the health", optional = true)
                    boolean healthOnly,
            @Context SecurityContext security)
            throws InterruptedException {
        authorize(security, node);
        var smart = disks.smart(disk);
        return healthOnly ? smart.healthOnly() : smart;
    }

    private static void authorize(SecurityContext security, String node) {
        var caller = (Caller) security.getUserPrincipal();
        if (!caller.may(AUDIT, "/") && !caller.may(AUDIT, "/nodes/" + node)) {
            throw ApiException.forbidden(AUDIT + " on / or /nodes/" + node);
        }
    }
}

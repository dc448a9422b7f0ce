package org.quorate.host;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.Caller;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Lists the local disks. Callers need {@code Sys.Audit} on {@code /}, or on the node that the route names. */
@Component(configurationPid = HostSettings.PID)
public final class DiskOperations implements OperationProvider {
    private static final String AUDIT = "Sys.Audit";

    private final Disks disks;

    /** Creates the operations. */
    @Activate
    public DiskOperations(HostSettings settings) {
        var timeout = Duration.ofSeconds(Math.max(1, settings.disk_timeout_seconds()));
        disks = new Disks(new JsonProgram(settings.lsblk(), timeout), new JsonProgram(settings.smartctl(), timeout));
    }

    @Operation("List the paths below this one.")
    @Route("GET /nodes/{node}/disks")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("List the local disks.")
    @Route("GET /nodes/{node}/disks/list")
    @Command(value = "host disk list", fixed = "node=localhost")
    @Allowed(Allowed.USERS)
    public List<Disks.Listed> list(
            @Name("include-partitions") @Field("also list partitions") boolean partitions,
            @Field("do not read the health") @Name("skipsmart") boolean skipSmart,
            @Field(value = "list only unused disks", pattern = "unused", rule = "unused", optional = true) @Nullable
                    String type,
            @Field("node name") String node,
            Caller caller)
            throws InterruptedException {
        authorize(caller, node);
        return disks.list(partitions, !skipSmart).stream()
                .filter(listed -> type == null || listed.disk().used().isEmpty())
                .toList();
    }

    @Operation("Show the SMART data of a disk.")
    @Route("GET /nodes/{node}/disks/smart")
    @Command(value = "host disk smart {disk}", fixed = "node=localhost")
    @Allowed(Allowed.USERS)
    public Smart smart(
            @Field(value = "block device", pattern = "/dev/[A-Za-z0-9/_-]+", rule = "a device, such as /dev/sda")
                    String disk,
            @Field("return only the health") @Name("healthonly") boolean healthOnly,
            @Field("node name") String node,
            Caller caller)
            throws InterruptedException {
        authorize(caller, node);
        var smart = disks.smart(disk);
        return healthOnly ? smart.healthOnly() : smart;
    }

    private static void authorize(Caller caller, String node) {
        if (!caller.may(AUDIT, "/") && !caller.may(AUDIT, "/nodes/" + node)) {
            throw OperationException.forbidden(AUDIT + " on / or /nodes/" + node);
        }
    }
}

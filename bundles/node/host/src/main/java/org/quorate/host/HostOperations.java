package org.quorate.host;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;

/** Shows the state and the clock of the machine. */
@Component
public final class HostOperations implements OperationProvider {
    private static final String AUDIT = "Sys.Audit";
    private static final String PLACE = "/nodes/{node}";

    private final Machine machine = new Machine(Path.of("/proc"));

    /** The clock of a node, in seconds since 1970; {@code localtime} includes the offset of the time zone. */
    public record Time(String timezone, long time, long localtime) implements Reply {}

    /** The subscription status of a node. */
    public record Subscription(String status, String message) implements Reply {}

    @Operation("List the paths below this one.")
    @Route("GET /nodes/{node}")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("Show the load, memory and disk usage of the machine.")
    @Route("GET /nodes/{node}/status")
    @Command("host status")
    @Allowed(value = AUDIT, path = PLACE)
    public Machine.Status status() throws IOException {
        return machine.status();
    }

    @Operation("Report that the node has no subscription, for clients of Proxmox VE.")
    @Route("GET /nodes/{node}/subscription")
    @Allowed(Allowed.USERS)
    public Subscription subscription() {
        return new Subscription("notfound", "Quorate does not use subscriptions");
    }

    @Operation("Show the time and the time zone.")
    @Route("GET /nodes/{node}/time")
    @Command("host time")
    @Allowed(value = AUDIT, path = PLACE)
    public Time time() {
        var now = Instant.now();
        var zone = ZoneId.systemDefault();
        return new Time(
                zone.getId(),
                now.getEpochSecond(),
                now.getEpochSecond() + zone.getRules().getOffset(now).getTotalSeconds());
    }
}

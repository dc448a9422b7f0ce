package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.events.EventLog;
import org.quorate.events.EventQuery;
import org.quorate.events.Timeline;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/timeline}: the merged event logs of all nodes. Proxmox VE has no such route. */
@Component(service = TimelineResource.class)
@JakartarsResource
@Path("cluster/timeline")
public final class TimelineResource {
    private static final int DEFAULT_LIMIT = 100;
    private static final long LATEST_SECONDS = 253_370_764_800L;
    private static final String TYPES = "[a-z0-9_.-]+(,[a-z0-9_.-]+)*";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable EventLog log;

    /** The selected events, their other causes, and the nodes that were asked. */
    public record Events(List<Item> events, List<Item> causes, List<Source> nodes, boolean truncated)
            implements Reply {}

    /** An event. {@code ts} is the clock of the recording node, and {@code time} is corrected for that clock's offset. */
    public record Item(
            String time,
            String id,
            String ts,
            long hlc,
            long view,
            String node,
            String event,
            String severity,
            String message,
            String cause,
            String actor,
            String reason,
            Map<String, Object> data)
            implements Reply {}

    /** A node that was asked for its events. */
    public record Source(
            String node,
            boolean answered,
            @JsonName("offset_ms") long offsetMillis,
            String problem) implements Reply {}

    /** Creates the resource. */
    @Activate
    public TimelineResource() {}

    /** Lists the newest events of all reachable nodes, oldest first. Works without quorum. */
    @GET
    @Allowed("Sys.Syslog")
    public Events timeline(
            @QueryParam("since")
                    @Field(value = "earliest time in epoch seconds", optional = true, most = LATEST_SECONDS)
                    @Nullable
                    Long since,
            @QueryParam("until")
                    @Field(value = "latest time in epoch seconds", optional = true, most = LATEST_SECONDS)
                    @Nullable
                    Long until,
            @QueryParam("nodes") @Field(value = "recording nodes, separated by commas", optional = true) @Nullable
                    String nodes,
            @QueryParam("types")
                    @Field(
                            value = "event types or their first words",
                            optional = true,
                            pattern = TYPES,
                            rule = "types separated by commas")
                    @Nullable
                    String types,
            @QueryParam("limit")
                    @Field(value = "maximum number of events", optional = true, least = 1, most = EventQuery.MAX_LIMIT)
                    @Nullable
                    Long limit)
            throws InterruptedException {
        var present = log;
        if (present == null) {
            throw ApiException.conflict(
                    "the event log is not running on this node; start the bundle org.quorate.events");
        }
        if (since != null && until != null && until < since) {
            throw ApiException.invalid("until", "must not be before since");
        }
        var query = new EventQuery(
                since == null ? Instant.EPOCH : Instant.ofEpochSecond(since),
                until == null ? Instant.MAX : Instant.ofEpochSecond(until),
                words(nodes),
                words(types),
                limit == null ? DEFAULT_LIMIT : limit.intValue());
        try {
            var timeline = present.timeline(query);
            return new Events(
                    timeline.entries().stream().map(TimelineResource::item).toList(),
                    timeline.causes().stream().map(TimelineResource::item).toList(),
                    timeline.sources().stream()
                            .map(source -> new Source(
                                    source.node(),
                                    source.answered(),
                                    source.offset().toMillis(),
                                    source.problem()))
                            .toList(),
                    timeline.truncated());
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("nodes", String.valueOf(e.getMessage()));
        }
    }

    private static Set<String> words(@Nullable String list) {
        return list == null || list.isEmpty() ? Set.of() : Set.copyOf(List.of(list.split(",")));
    }

    private static Item item(Timeline.Entry entry) {
        var event = entry.event();
        var what = event.what();
        return new Item(
                entry.time().toString(),
                event.id(),
                event.time().toString(),
                event.clock(),
                event.view(),
                event.node(),
                what.type(),
                what.severity().name().toLowerCase(Locale.ROOT),
                what.message(),
                what.cause(),
                what.actor(),
                what.reason(),
                what.data());
    }
}

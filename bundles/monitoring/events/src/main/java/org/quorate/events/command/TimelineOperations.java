package org.quorate.events.command;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.events.EventLog;
import org.quorate.events.EventQuery;
import org.quorate.events.Timeline;
import org.quorate.events.timeline.QueryOptions;
import org.quorate.events.timeline.TimelineJson;
import org.quorate.events.timeline.TimelineText;
import org.quorate.spi.command.CommandResult;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Shows the merged event logs of all nodes. The route takes epoch seconds, and the command takes ages and local times. */
@Component
public final class TimelineOperations implements OperationProvider {
    private static final int INVALID_ARGUMENTS = 2;
    private static final String DEFAULT_LIMIT = "" + QueryOptions.DEFAULT_LIMIT;
    private static final long LATEST_SECONDS = 253_370_764_800L;
    private static final String TYPES = "[a-z0-9_.-]+(,[a-z0-9_.-]+)*";

    private final EventLog log;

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

    /** Creates the operations. */
    @Activate
    public TimelineOperations(@Reference EventLog log) {
        this.log = log;
    }

    @Operation("List the newest events of all reachable nodes, oldest first.\nWorks without quorum.")
    @Route("GET /cluster/timeline")
    @Allowed("Sys.Syslog")
    public Events events(
            @Field(value = "earliest time in epoch seconds", most = LATEST_SECONDS) @Default("0") long since,
            @Field(value = "latest time in epoch seconds", most = LATEST_SECONDS) Optional<Long> until,
            @Field("recording nodes, separated by commas") Optional<String> nodes,
            @Field(value = "event types or their first words", pattern = TYPES, rule = "types separated by commas")
                    Optional<String> types,
            @Field(value = "maximum number of events", least = 1, most = EventQuery.MAX_LIMIT) @Default(DEFAULT_LIMIT)
                    int limit)
            throws InterruptedException {
        if (until.orElse(since) < since) {
            throw OperationException.invalid("until", "must not be before since");
        }
        var query = new EventQuery(
                Instant.ofEpochSecond(since),
                until.map(Instant::ofEpochSecond).orElse(Instant.MAX),
                words(nodes.orElse("")),
                words(types.orElse("")),
                limit);
        try {
            var timeline = log.timeline(query);
            return new Events(
                    timeline.entries().stream().map(TimelineOperations::item).toList(),
                    timeline.causes().stream().map(TimelineOperations::item).toList(),
                    timeline.sources().stream()
                            .map(source -> new Source(
                                    source.node(),
                                    source.answered(),
                                    source.offset().toMillis(),
                                    source.problem()))
                            .toList(),
                    timeline.truncated());
        } catch (IllegalArgumentException e) {
            throw OperationException.invalid("nodes", String.valueOf(e.getMessage()));
        }
    }

    /** Leaves the limits to {@link QueryOptions}, whose refusals have the exit code 2. */
    @Operation("Show the events of all nodes in one list, with their causes.\nWorks without quorum.")
    @Command("events list|timeline")
    @ReadOnly
    public ProgramResult timeline(
            @Field("earliest time, or an age such as 2h") @Default("") String since,
            @Field("latest time, or an age") @Default("") String until,
            @Field(value = "recording nodes, separated by commas", longest = Integer.MAX_VALUE)
                    @Default("")
                    @Name("node")
                    String nodes,
            @Field(value = "event types or their first words, separated by commas", longest = Integer.MAX_VALUE)
                    @Default("")
                    @Name("type")
                    String types,
            @Field(value = "maximum number of events", least = Integer.MIN_VALUE) @Default(DEFAULT_LIMIT) int limit)
            throws InterruptedException {
        var zone = ZoneId.systemDefault();
        try {
            var query = new QueryOptions(since, until, nodes, types, limit).query(Instant.now(), zone);
            var timeline = log.timeline(query);
            return ProgramResult.of(
                    CommandResult.OK, TimelineText.of(timeline, query.types(), zone), TimelineJson.of(timeline));
        } catch (IllegalArgumentException e) {
            return new ProgramResult(
                    INVALID_ARGUMENTS, "", Table.printable("timeline: " + e.getMessage()) + "\n", Optional.empty());
        }
    }

    private static Set<String> words(String list) {
        return list.isEmpty() ? Set.of() : Set.copyOf(List.of(list.split(",")));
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

package org.quorate.events.command;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.events.EventLog;
import org.quorate.events.timeline.QueryOptions;
import org.quorate.events.timeline.TimelineJson;
import org.quorate.events.timeline.TimelineText;
import org.quorate.spi.command.CommandResult;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Shows the event log of the cluster. */
@Component(service = TimelineCommands.class)
@GogoCommand(scope = "events", function = "timeline")
public final class TimelineCommands {
    private static final int INVALID_ARGUMENTS = 2;

    private final EventLog log;

    /** Creates the commands. */
    @Activate
    public TimelineCommands(@Reference EventLog log) {
        this.log = log;
    }

    /** Shows the events of all nodes in one list, with their causes. */
    @Descriptor("Shows the events of all nodes in one list, with their causes")
    public ProgramResult timeline(
            @Descriptor("earliest time, or an age such as 2h") @Parameter(names = "--since", absentValue = "")
                    String since,
            @Descriptor("latest time, or an age") @Parameter(names = "--until", absentValue = "") String until,
            @Descriptor("recording nodes, separated by commas") @Parameter(names = "--node", absentValue = "")
                    String nodes,
            @Descriptor("event types or their first words, separated by commas")
                    @Parameter(names = "--type", absentValue = "")
                    String types,
            @Descriptor("maximum number of events")
                    @Parameter(names = "--limit", absentValue = "" + QueryOptions.DEFAULT_LIMIT)
                    int limit)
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
}

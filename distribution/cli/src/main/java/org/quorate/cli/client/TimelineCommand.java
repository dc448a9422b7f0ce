package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.events.EventQuery;
import org.quorate.events.store.EventCodec;
import org.quorate.events.store.EventFiles;
import org.quorate.events.timeline.Collector;
import org.quorate.events.timeline.LocalSource;
import org.quorate.events.timeline.QueryOptions;
import org.quorate.events.timeline.TimelineJson;
import org.quorate.events.timeline.TimelineText;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate timeline}. */
@Command(
        header = "Show the events of all nodes in one list, with their causes.",
        description = {
            "Works without quorum, and names the nodes that did not answer. If the node is stopped, shows its own events.",
            "TIME is an age such as 30m, 2h or 7d, or a time such as '2026-03-01 03:10'."
        })
public final class TimelineCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorate timeline";

    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable String home;

    @Option(names = "--since", paramLabel = "TIME", description = "Show no earlier events.")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "Show no later events.")
    private String until = "";

    @Option(names = "--node", paramLabel = "NAME,...", description = "Show only the events that these nodes recorded.")
    private String nodes = "";

    @Option(
            names = "--type",
            paramLabel = "TYPE,...",
            description = "Show only these types, such as quorum.lost or fence.")
    private String types = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Show the newest N events. Default: " + QueryOptions.DEFAULT_LIMIT + ".")
    private int limit = QueryOptions.DEFAULT_LIMIT;

    @Option(names = "--local", description = "Read this node's files, even if the node runs.")
    private boolean local;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    /** Creates the command. */
    public TimelineCommand() {}

    @Override
    public Integer call() throws StartException, InterruptedException {
        EventQuery query;
        try {
            query = new QueryOptions(since, until, nodes, types, limit).query(Instant.now(), ZoneId.systemDefault());
        } catch (IllegalArgumentException e) {
            throw StartException.usage(PROGRAM + ": " + e.getMessage());
        }
        var directory = NodeSocket.home(PROGRAM, Optional.ofNullable(home));
        return local || !NodeSocket.isRunning(directory) ? readFiles(directory, query) : askNode(directory, query);
    }

    private int askNode(Path directory, EventQuery query) throws StartException {
        var line = ShellCommand.of("events:timeline")
                .option("--since", since.isEmpty() ? null : query.since())
                .option("--until", until.isEmpty() ? null : query.until())
                .option("--node", nodes.isEmpty() ? null : nodes)
                .option("--type", types.isEmpty() ? null : types)
                .option("--limit", limit)
                .toString();
        return CommandClient.show(
                directory,
                json ? CommandClient.json(line) : line,
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err));
    }

    private int readFiles(Path directory, EventQuery query) throws StartException, InterruptedException {
        var files = new EventFiles(directory.resolve("log"));
        String name;
        try {
            name = files.last("")
                    .orElseThrow(() -> StartException.environment(files.directory()
                            + " has no events; set --home to the home directory of a node that has run"))
                    .node();
        } catch (IOException e) {
            throw StartException.environment(
                    "cannot read " + files.directory() + " (" + e + "); run the command as the node's user");
        }
        var timeline = Collector.collect(
                List.of(new LocalSource(name, files, List::of, Runnable::run)), query, Duration.ofSeconds(1));
        System.out.writeBytes((json
                        ? EventCodec.json(TimelineJson.of(timeline)) + "\n"
                        : OutputTerminal.restyle(TimelineText.of(timeline, query.types(), ZoneId.systemDefault())))
                .getBytes(UTF_8));
        System.out.flush();
        if (!local) {
            System.err.println("The node is not running; these are only its own events.");
        }
        return timeline.sources().getFirst().answered() ? 0 : StartException.ENVIRONMENT;
    }
}

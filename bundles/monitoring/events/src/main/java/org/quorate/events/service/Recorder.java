package org.quorate.events.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.events.Event;
import org.quorate.events.EventCursor;
import org.quorate.events.EventFeed;
import org.quorate.events.EventLog;
import org.quorate.events.EventQuery;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.Timeline;
import org.quorate.events.observe.Lifecycle;
import org.quorate.events.store.EventFiles;
import org.quorate.events.store.EventWriter;
import org.quorate.events.timeline.Changes;
import org.quorate.events.timeline.Collector;
import org.quorate.events.timeline.EventSource;
import org.quorate.events.timeline.Feed;
import org.quorate.events.timeline.LocalSource;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.threads.Supervised;

/** The event log of this node. It may start after the ring has formed, and stops after the ring. */
@Component(
        service = {EventLog.class, Recorder.class},
        immediate = true)
public final class Recorder implements EventLog {
    private static final System.Logger LOG = System.getLogger(Recorder.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);

    /** The note that the start of this run was recorded. */
    private static final String START_RECORDED = "events.started";

    private final Bundle framework;
    private final NodeLifecycle lifecycle;
    private final KnownNodes nodes;
    private final int localId;
    private final String engine;
    private final boolean resumed;
    private final Stamper stamper;
    private final EventWriter writer;
    private final LocalSource local;
    private final Listeners listeners = new Listeners();
    private final Changes changes = new Changes();
    private final ScheduledThreadPoolExecutor reader = Supervised.executor(
            Thread.ofPlatform().name("quorate-events-reader").daemon().factory());
    private volatile long view;
    private volatile @Nullable Peers peers;

    /** Records the start of the node, and an unclean end of its previous run. */
    @Activate
    public Recorder(
            BundleContext context,
            @Reference NodeHome home,
            @Reference(service = NodeHome.class) Map<String, Object> homeProperties,
            @Reference NodeIdentity self,
            @Reference KnownNodes nodes,
            @Reference NodeLifecycle lifecycle) {
        this.framework = context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION);
        this.nodes = nodes;
        this.localId = self.nodeId();
        this.engine = String.valueOf(homeProperties.get(NodeHome.ENGINE));
        this.lifecycle = lifecycle;
        boolean startRecorded = lifecycle.putNote(START_RECORDED, "").isPresent();
        this.resumed = startRecorded || lifecycle.hasReached(NodeLifecycle.Phase.RUNNING);
        var files = new EventFiles(home.log());
        var last = last(files, "");
        this.stamper = new Stamper(self.name(), last.map(Event::clock).orElse(0L));
        this.writer = new EventWriter(files, RETRY, this::dropped);
        this.local = new LocalSource(self.name(), files, writer::unwritten, reader);
        reader.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        if (!startRecorded) {
            var boot = bootId();
            var lastBoot = last(files, EventTypes.NODE_STARTED)
                    .map(event -> event.what().text("boot"))
                    .orElse("");
            last.flatMap(event -> Lifecycle.crash(event, lastBoot, boot)).ifPresent(this::record);
            var started = Lifecycle.started(ProcessHandle.current().pid(), engine, boot);
            record(resumed ? started.withReason("recorded late, when the event log was enabled") : started);
        }
    }

    private static Optional<Event> last(EventFiles files, String type) {
        try {
            return files.last(type);
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "events: cannot read {0} ({1}); an unclean end of the previous run is not detected",
                    files.directory(),
                    e.toString());
            return Optional.empty();
        }
    }

    private static String bootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException _) {
            return "";
        }
    }

    @Deactivate
    void close() throws InterruptedException {
        if (isNodeStopping()) {
            int code = lifecycle.exitCode().orElse(0);
            record((code == 0
                            ? Occurrence.of(EventTypes.NODE_STOPPED, Severity.INFO, "the node stopped")
                            : Occurrence.of(
                                    EventTypes.NODE_STOPPED,
                                    Severity.ERROR,
                                    "the node stopped after a fatal error; see its log"))
                    .with("exit_code", code));
        } else {
            record(Occurrence.of(
                    EventTypes.EVENTS_PAUSED, Severity.INFO, "the event log was stopped while the node runs"));
        }
        listeners.close();
        reader.shutdownNow();
        writer.close(CLOSE_TIMEOUT);
    }

    @Override
    public Event record(Occurrence occurrence) {
        synchronized (stamper) {
            var event = stamper.stamp(occurrence, Instant.now(), view);
            writer.add(event);
            listeners.publish(event);
            changes.signal();
            Optional.ofNullable(peers).ifPresent(Peers::recorded);
            return event;
        }
    }

    private void dropped(long count) {
        record(Occurrence.of(
                        EventTypes.EVENTS_DROPPED,
                        Severity.WARNING,
                        count + " events were lost, because the disk was full or too slow")
                .with("count", count));
    }

    @Override
    public CompletionStage<Void> synced() {
        return writer.synced();
    }

    @Override
    public EventFeed follow(EventCursor cursor, Set<String> types) {
        return new Feed(this::sources, changes, cursor, types, REPLY_TIMEOUT);
    }

    private List<EventSource> sources() {
        var others = peers;
        var sources = new ArrayList<EventSource>(List.of(local));
        for (var node : nodes.members().nodes()) {
            var name = name(node.nodeId());
            if (node.nodeId() != localId) {
                sources.add(
                        others == null
                                ? EventSource.unavailable(name, "this node has no ring")
                                : others.source(node.nodeId(), name));
            }
        }
        return sources;
    }

    @Override
    public Timeline timeline(EventQuery query) throws InterruptedException {
        var sources = sources();
        var names = sources.stream().map(EventSource::node).sorted().toList();
        for (var name : query.nodes()) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException(
                        "there is no node " + name + "; the nodes are " + String.join(", ", names));
            }
        }
        return Collector.collect(sources, query, REPLY_TIMEOUT);
    }

    /** Returns the name of a configured node, and otherwise its id. */
    String name(int nodeId) {
        return nodes.members().nodes().stream()
                .filter(node -> node.nodeId() == nodeId)
                .map(node -> new NodeIdentity(nodeId, node.name()).name())
                .findFirst()
                .orElseGet(() -> Integer.toUnsignedString(nodeId));
    }

    boolean isNodeStopping() {
        return framework.getState() == Bundle.STOPPING;
    }

    /** Returns whether the log started in a node that was already running. */
    boolean isResumed() {
        return resumed;
    }

    String engine() {
        return engine;
    }

    int localId() {
        return localId;
    }

    Listeners listeners() {
        return listeners;
    }

    Changes changes() {
        return changes;
    }

    LocalSource local() {
        return local;
    }

    void setView(long sequence) {
        view = sequence;
    }

    void setPeers(@Nullable Peers peers) {
        this.peers = peers;
        changes.signal();
    }
}

package quorate.notifications.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.quorate.events.EventLog;
import org.quorate.events.EventQuery;
import org.quorate.events.EventTypes;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.status.ClusterStatus;
import quorate.notifications.core.Chain;
import quorate.notifications.core.Ledger;
import quorate.notifications.core.Notification;
import quorate.notifications.core.QuorumWatch;

/** Reports a loss of quorum. It runs on every node, and exchanges its claim as a status value, which needs no quorum. */
@Component
public final class QuorumNotifier {
    private static final String KEY = "notifications-quorum";

    /** The event precedes the poll that notices the loss. */
    private static final long EVENT_MARGIN_MILLIS = 30_000;

    private final Site site;
    private final Quorum quorum;
    private final ClusterStatus status;
    private final QuorumWatch watch;
    private final Dispatcher dispatcher;
    private QuorumWatch.@Nullable Claim published;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable EventLog events;

    /** Starts watching, and retries the messages of the previous run. */
    @Activate
    public QuorumNotifier(@Reference Site site, @Reference Quorum quorum, @Reference ClusterStatus status) {
        this.site = site;
        this.quorum = quorum;
        this.status = status;
        this.watch = new QuorumWatch(site.node());
        this.dispatcher = new Dispatcher(site, site.localFile(), () -> true, _ -> poll());
    }

    private Function<Ledger, List<Notification>> poll() throws InterruptedException {
        var tally = quorum.status();
        var outage = watch.observe(tally.quorate(), claims(tally), site.policy(), System.currentTimeMillis());
        if (!watch.claim().equals(published)) {
            status.put(KEY, LedgerFile.JSON.toJson(watch.claim()).getBytes(UTF_8));
            published = watch.claim();
        }
        if (outage.isEmpty()) {
            return _ -> List.of();
        }
        var votes = "Votes now: " + tally.totalVotes() + " of " + tally.highestExpected() + ", " + tally.quorum()
                + " needed.\n\n";
        var message = outage.get().message(votes + causes(outage.get().began()));
        return _ -> List.of(message);
    }

    private Map<String, QuorumWatch.Claim> claims(QuorumStatus tally) {
        var members = tally.nodes().stream().map(QuorumStatus.Node::nodeId).toList();
        var claims = new HashMap<String, QuorumWatch.Claim>();
        for (var node : status.nodes()) {
            if (node.online() && members.contains(node.nodeId()) && node.nodeId() != tally.localNodeId()) {
                status.value(node.nodeId(), KEY)
                        .map(value -> LedgerFile.JSON.fromJson(new String(value, UTF_8), QuorumWatch.Claim.class))
                        .ifPresent(claim -> claims.put(node.name(), claim));
            }
        }
        return claims;
    }

    private String causes(long began) throws InterruptedException {
        var log = events;
        var types = Set.of(
                EventTypes.QUORUM_LOST,
                EventTypes.QUORUM_GAINED,
                EventTypes.MEMBER_LOST,
                EventTypes.MEMBER_JOINED,
                EventTypes.MEMBER_QUARANTINED,
                "watchdog");
        var query = new EventQuery(
                Instant.ofEpochMilli(began - EVENT_MARGIN_MILLIS), Instant.MAX, Set.of(site.node()), types, 50);
        return log == null ? "" : Chain.of(log.timeline(query));
    }

    @Deactivate
    void stop() throws InterruptedException {
        dispatcher.close();
        status.put(KEY, new byte[0]);
    }
}

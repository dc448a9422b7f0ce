package quorate.notifications.service;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.condition.ClusterSingleton;
import org.quorate.condition.Leadership;
import org.quorate.events.EventCursor;
import org.quorate.events.EventFeed;
import org.quorate.events.EventLog;
import org.quorate.events.Timeline;
import org.quorate.health.Health;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;
import quorate.notifications.core.Ledger;
import quorate.notifications.core.Notification;

/** Reports the incidents and findings of the whole cluster, on the leader. */
@Component
@ClusterSingleton
public final class IncidentNotifier {
    private static final System.Logger LOG = System.getLogger(IncidentNotifier.class.getName());
    private static final String FEATURES = "features";

    private final Site site;
    private final ClusterStatus status;
    private final @Nullable EventLog events;
    private final @Nullable Health health;
    private final Dispatcher dispatcher;
    private @Nullable EventFeed feed;

    /** Continues the work of the previous leader. */
    @Activate
    public IncidentNotifier(
            @Reference Site site,
            @Reference Leadership leadership,
            @Reference ClusterStatus status,
            @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
                    @Nullable
                    EventLog events,
            @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
                    @Nullable
                    Health health) {
        this.site = site;
        this.status = status;
        this.events = events;
        this.health = health;
        if (events == null || health == null) {
            site.report(
                    FEATURES,
                    "this node is the leader, but cannot report everything; run 'quorate feature enable "
                            + (events == null ? "events" : "health") + "'");
        }
        this.dispatcher = new Dispatcher(site, new LedgerFile.Shared(site.tree()), leadership::isHeld, this::poll);
    }

    private Function<Ledger, List<Notification>> poll(EventCursor stored) throws InterruptedException {
        var findings = Optional.ofNullable(health).map(Health::cluster);
        var offline = status.nodes().stream()
                .filter(node -> !node.online())
                .map(NodeValues::name)
                .collect(Collectors.toSet());
        if (feed == null && events != null) {
            feed = events.follow(stored, Ledger.EVENTS);
        }
        var news = feed == null ? new Timeline(List.of(), List.of(), List.of(), false) : feed.next(Duration.ZERO);
        var position = feed == null ? stored : feed.cursor();
        if (news.truncated()) {
            LOG.log(
                    Level.WARNING,
                    "notifications: a node has deleted old events before they were read, so they are not reported");
        }
        return ledger -> {
            long now = System.currentTimeMillis();
            ledger.receive(news, position, now);
            findings.ifPresent(present -> ledger.observe(present, offline, site.policy(), now));
            return ledger.takeDue(site.policy(), now);
        };
    }

    @Deactivate
    void stop() throws InterruptedException {
        site.report(FEATURES, "");
        dispatcher.close();
    }
}

package quorate.notifications.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.operation.Reply;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import quorate.notifications.config.NotificationConfig;
import quorate.notifications.core.Ledger;
import quorate.notifications.core.Policy;
import quorate.notifications.delivery.Courier;

/** What the components of one node share: the settings, the files, and the problems of the senders. Thread safe. */
@Component(service = Site.class, configurationPid = Settings.PID)
public final class Site {
    private static final System.Logger LOG = System.getLogger(Site.class.getName());

    private final ClusterTree tree;
    private final String node;
    private final LedgerFile.Local localFile;
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private volatile Policy policy;

    /**
     * The state of one target's queue.
     *
     * @param sender {@code leader}, or {@code this node} for its messages about lost quorum
     */
    public record Queue(String target, String sender, boolean active, int queued, int held, String problem)
            implements Reply {
        static final String LEADER = "leader";
    }

    /** Creates the component. */
    @Activate
    public Site(
            @Reference ClusterTree tree, @Reference NodeIdentity self, @Reference NodeHome home, Settings settings) {
        this.tree = tree;
        this.node = self.name();
        this.localFile = new LedgerFile.Local(home.state().resolve("notifications.json"));
        this.policy = policyOf(settings);
    }

    @Modified
    void modified(Settings settings) {
        policy = policyOf(settings);
    }

    private static Policy policyOf(Settings settings) {
        return new Policy(
                settings.settle_seconds() * 1000L,
                settings.finding_seconds() * 1000L,
                Math.max(1, settings.rate_messages()),
                settings.rate_seconds() * 1000L);
    }

    /** Returns the stored queues of the leader and of this node, and an empty one for each other target in use. */
    public List<Queue> queues() throws TreeException, IOException {
        var active = NotificationConfig.read(tree).activeTargets();
        var queues = new ArrayList<Queue>();
        new TreeMap<>(Map.of(Queue.LEADER, tree.contentOrEmpty(LedgerFile.SHARED), "this node", localFile.read()))
                .forEach((sender, content) -> LedgerFile.decode(content)
                        .map(Ledger::outboxes)
                        .orElse(Map.of())
                        .forEach((target, box) -> queues.add(new Queue(
                                target, sender, active.contains(target), box.queued(), box.held(), box.problem()))));
        active.stream()
                .filter(target ->
                        queues.stream().noneMatch(queue -> queue.target().equals(target)))
                .forEach(target -> queues.add(new Queue(target, Queue.LEADER, true, 0, 0, "")));
        return queues;
    }

    /** Sets the problem of an activity, and logs it if it is new. An empty text clears it. */
    void report(String activity, String problem) {
        if (problem.isEmpty()) {
            problems.remove(activity);
        } else if (!problem.equals(problems.put(activity, problem))) {
            LOG.log(Level.WARNING, "notifications: {0}", problem);
        }
    }

    List<String> problems() {
        return List.copyOf(problems.values());
    }

    Courier courier() {
        return new Courier(tree, node);
    }

    ClusterTree tree() {
        return tree;
    }

    String node() {
        return node;
    }

    LedgerFile localFile() {
        return localFile;
    }

    Policy policy() {
        return policy;
    }
}

package org.quorate.ha.ocf;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.RequestedState;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.ha.Resource;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Follows the HA status: drives the {@link InstanceKeeper}, and publishes the states of this node's members and instances. */
@Component(service = MemberService.class)
@OnDemand(Subsystem.HA)
public final class MemberService {
    private static final System.Logger LOG = System.getLogger(MemberService.class.getName());
    private static final long POLL_SECONDS = 2;

    /** The keys that HA does not pass to a runtime. */
    private static final Set<String> HA_KEYS =
            Set.of("state", "group", "failback", "max_restart", "max_relocate", "comment");

    private final HighAvailability availability;
    private final GroupRuntime groups;
    private final PromotableRuntime promotables;
    private final InstanceKeeper keeper;
    private final MemberFiles files;
    private final String self;

    /** A write may block while quorum is being lost, which must not delay a demotion. */
    private final ScheduledExecutorService publisher =
            Supervised.executor(Thread.ofVirtual().name("ocf-status").factory());

    private final ScheduledExecutorService poller =
            Supervised.executor(Thread.ofVirtual().name("ocf-instances").factory());
    private long quorateNanos = System.nanoTime();

    /** Begins to poll. */
    @Activate
    public MemberService(
            @Reference HighAvailability availability,
            @Reference GroupRuntime groups,
            @Reference PromotableRuntime promotables,
            @Reference ClusterTree tree,
            @Reference NodeIdentity self) {
        this.availability = availability;
        this.groups = groups;
        this.promotables = promotables;
        this.keeper = new InstanceKeeper(promotables);
        this.files = new MemberFiles(tree);
        this.self = self.name();
        var _ = poller.scheduleWithFixedDelay(this::poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
        var _ = publisher.scheduleWithFixedDelay(this::publish, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        publisher.shutdownNow();
        poller.shutdownNow();
        try {
            poller.awaitTermination(POLL_SECONDS, TimeUnit.SECONDS);
        } finally {
            keeper.close();
        }
    }

    static List<HaService> services(HaStatus status, String type) {
        return status.services().stream()
                .filter(service -> service.id().startsWith(type + ":"))
                .toList();
    }

    static Resource resource(HaService service, Map<String, ? extends Map<String, String>> configuration) {
        var written = configuration.get(service.id());
        var options = new HashMap<>(written == null ? Map.<String, String>of() : written);
        options.keySet().removeAll(HA_KEYS);
        return new Resource(service.id().substring(service.id().indexOf(':') + 1), options);
    }

    /** Until HA has read its files, as after a restart of the process, it reports every service as disabled. */
    static boolean isUnread(HaService service, Map<String, ? extends Map<String, String>> configuration) {
        var written = configuration.get(service.id());
        return service.requested() == RequestedState.DISABLED
                && written != null
                && !"disabled".equals(written.get("state"));
    }

    private void poll() {
        var status = availability.status();
        boolean stale = status.problem().startsWith(HaStatus.STALE);
        quorateNanos = stale ? quorateNanos : System.nanoTime();
        var services = services(status, Instance.TYPE);
        var removed = new HashSet<>(started());
        if (services.isEmpty() && removed.isEmpty()
                || availability.activity().disarmMode().isPresent()) {
            return;
        }
        var configuration = availability.configuration();
        var isolated =
                Optional.of(Duration.ofNanos(System.nanoTime() - quorateNanos)).filter(_ -> stale);
        boolean maintenance = status.nodes().stream()
                .anyMatch(node -> node.name().equals(self) && node.state() == HaNode.State.MAINTENANCE);
        for (var service : services) {
            var resource = resource(service, configuration);
            removed.remove(resource.name());
            boolean eligible =
                    !maintenance && promotables.instance(resource.name()).isEligible(resource.options());
            var goal = InstanceKeeper.goal(service, eligible, isolated);
            if (goal != InstanceKeeper.Goal.STOP || !isUnread(service, configuration)) {
                keeper.pursue(resource.name(), goal, resource.options());
            }
        }
        for (var name : removed) {
            if (!stale && !configuration.containsKey(Instance.TYPE + ":" + name)) {
                keeper.pursue(name, InstanceKeeper.Goal.STOP, Map.of());
            }
        }
    }

    private List<String> started() {
        try {
            return promotables.started();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "ocf: the instances cannot be listed: {0}", e.toString());
            return List.of(); // the actions of configured instances report the problem
        }
    }

    private void publish() {
        var status = availability.status();
        if (status.isStale()) {
            return;
        }
        var lines = new ArrayList<String>();
        var grouped = services(status, Group.TYPE);
        Map<String, ? extends Map<String, String>> configuration =
                grouped.isEmpty() ? Map.<String, Map<String, String>>of() : availability.configuration();
        for (var service : grouped) {
            groups.states(resource(service, configuration))
                    .forEach((member, state) -> lines.add(MemberFiles.line(service.id(), member, state)));
        }
        for (var service : services(status, Instance.TYPE)) {
            var state = promotables
                    .instance(resource(service, configuration).name())
                    .state();
            lines.add(MemberFiles.line(service.id(), MemberFiles.INSTANCE, state));
        }
        try {
            files.publish(self, lines);
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "ocf: the states of the members are published later: {0}", e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

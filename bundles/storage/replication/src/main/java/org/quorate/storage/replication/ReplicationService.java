package org.quorate.storage.replication;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.events.EventLog;
import org.quorate.guest.GuestControl;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.peer.Peers;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.health.HealthCheck;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.storage.ReplicationStatus;
import org.quorate.storage.Replications;
import org.quorate.storage.StorageException;
import org.quorate.threads.JobScheduler;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Connects replication to the framework. */
@Component(
        service = {Replications.class, HealthCheck.class, MetricSource.class},
        property = {HealthCheck.NAME + "=replication", OnDemand.PEER + "=" + Wire.SERVICE})
@OnDemand(Subsystem.REPLICATION)
public final class ReplicationService implements Replications, HealthCheck, MetricSource, PeerService {
    private static final System.Logger LOG = System.getLogger(ReplicationService.class.getName());
    private static final long STOP_SECONDS = 3;
    private static final long SURVEY_SECONDS = 10;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable EventLog events;

    private final Site site;
    private final Scheduler scheduler;
    private final Receiver receiver;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-replication").factory());

    /** A storage that hangs must not hold up the jobs of other storages. */
    private final ScheduledExecutorService surveyor = Supervised.executor(
            Thread.ofPlatform().daemon().name("quorate-replica-survey").factory());

    private volatile List<Finding> surveyed = List.of();

    /** Starts the scheduler, whose first round waits for the other nodes and for the guests that start at boot. */
    @Activate
    public ReplicationService(
            @Reference NodeIdentity self,
            @Reference ClusterTree tree,
            @Reference NodeDirectory nodes,
            @Reference GuestControl guests,
            @Reference Peers peers,
            @Reference ReplicaStore store) {
        site = new Site(self.name(), tree, guests, peers, store);
        scheduler = new Scheduler(
                site,
                InstantSource.system(),
                node -> nodes.find(node).filter(ClusterNode::online).isPresent(),
                event -> Optional.ofNullable(events).ifPresent(log -> log.record(event)));
        receiver = new Receiver(site);
        JobScheduler.repeat(timer, scheduler::tick);
        var _ = surveyor.scheduleWithFixedDelay(this::survey, SURVEY_SECONDS, SURVEY_SECONDS, TimeUnit.SECONDS);
    }

    @Deactivate
    void close() throws InterruptedException {
        timer.shutdownNow();
        surveyor.shutdownNow();
        timer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        scheduler.stop();
    }

    private void survey() {
        if (site.isRenaming()) {
            return;
        }
        try {
            surveyed = new ReplicaSurvey(site).run();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "replication: the next survey tries again", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void serve(PeerConnection connection) throws IOException, InterruptedException {
        receiver.serve(connection);
    }

    @Override
    public List<ReplicationStatus> status() throws StorageException {
        refresh();
        return scheduler.jobs().stream().map(LocalJob::status).toList();
    }

    @Override
    public List<String> log(String job) {
        return scheduler.find(job).map(LocalJob::log).orElse(List.of());
    }

    @Override
    public void scheduleNow(String job) throws StorageException {
        refresh();
        scheduler
                .find(job)
                .orElseThrow(() -> new StorageException(
                        "node " + site.self() + " has no replication job " + job + "; ask the node that has its guest"))
                .request();
        timer.execute(() -> JobScheduler.perform(scheduler::tick));
    }

    private void refresh() throws StorageException {
        try {
            scheduler.refresh();
        } catch (TreeException e) {
            throw new StorageException("cannot read " + ReplicationConfig.FILE + ": " + e.getMessage(), e);
        }
    }

    @Override
    public List<Finding> check() {
        var findings = new ArrayList<>(surveyed);
        for (var job : scheduler.jobs()) {
            var id = job.definition().id();
            job.problem()
                    .ifPresent(problem -> findings.add(Finding.ofNode(
                            Severity.WARNING,
                            "replication job " + id + " to " + job.definition().target() + " " + problem,
                            "check 'pvesr status', remove the cause, and run 'pvesr schedule-now " + id + "'")));
        }
        return findings;
    }

    @Override
    public void collect(MetricSink sink) {
        for (var job : scheduler.jobs()) {
            var status = job.status();
            String[] labels = {"id", status.id(), "target", status.target()};
            sink.gauge(
                    "quorate_replication_last_sync_timestamp_seconds",
                    "The point in time that the job's last copy shows, or 0.",
                    (double) status.lastSync().orElse(Instant.EPOCH).getEpochSecond(),
                    labels);
            sink.gauge(
                    "quorate_replication_failures", "Failed runs since the last success.", status.failures(), labels);
            sink.gauge(
                    "quorate_replication_duration_seconds",
                    "Duration of the last run.",
                    status.duration().toMillis() / 1e3,
                    labels);
            sink.gauge(
                    "quorate_replication_sent_bytes",
                    "Disk data that the last successful run sent.",
                    (double) status.bytes(),
                    labels);
        }
    }
}

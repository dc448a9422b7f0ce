package org.quorate.guest.service;

import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.RootCaller;
import org.quorate.access.UserConfig;
import org.quorate.guest.BackupSchedule;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.jobs.BackupScheduler;
import org.quorate.guest.jobs.JobHost;
import org.quorate.health.Finding;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterStatus;
import org.quorate.tasks.Tasks;
import org.quorate.threads.JobScheduler;
import org.quorate.threads.Supervised;

/** Connects the backup jobs to the guest manager and the framework. */
@Component(
        service = {BackupSchedule.class, HealthCheck.class},
        property = HealthCheck.NAME + "=backup-jobs")
@OnDemand(Subsystem.GUESTS)
public final class BackupJobService implements BackupSchedule, HealthCheck, JobHost {
    private static final long STOP_SECONDS = 3;
    private static final long SURVEY_SECONDS = 10;

    private final GuestHost host;
    private final GuestManager manager;
    private final GuestTasks tasks;
    private final MachineBoot boot;
    private final Demands demands;
    private final BackupScheduler scheduler;
    private final DamagedArchives damaged;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-backup-jobs").factory());

    /** Starts the rounds. */
    @Activate
    public BackupJobService(
            @Reference LocalGuests local,
            @Reference GuestManager manager,
            @Reference Tasks tasks,
            @Reference MachineBoot boot,
            @Reference Demands demands) {
        host = local.host();
        this.manager = manager;
        this.tasks = new GuestTasks(tasks, host.reservations());
        this.boot = boot;
        this.demands = demands;
        scheduler = new BackupScheduler(
                host.files().node(),
                host.files().tree(),
                this,
                host.events(),
                InstantSource.system(),
                ZoneId.systemDefault());
        JobScheduler.repeat(timer, scheduler::round);
        damaged = new DamagedArchives(host);
        timer.scheduleWithFixedDelay(damaged::refresh, 0, SURVEY_SECONDS, TimeUnit.SECONDS);
    }

    @Deactivate
    void close() throws InterruptedException {
        scheduler.beginStop();
        timer.shutdownNow();
        timer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        tasks.close();
        scheduler.stop();
    }

    @Override
    public List<Status> status() throws GuestException {
        return scheduler.status();
    }

    @Override
    public void runNow(String job) throws GuestException, InterruptedException {
        scheduler.runNow(job);
    }

    @Override
    public List<Finding> check() {
        return Stream.concat(scheduler.findings().stream(), damaged.findings().stream())
                .toList();
    }

    @Override
    public void startTask(Work work) throws GuestException {
        tasks.run("vzdump", "", UserConfig.AUTOMATIC, work::run);
    }

    @Override
    public void backUp(long guest, Map<String, String> parameters, Consumer<String> log)
            throws GuestException, CancelledException, InterruptedException {
        var request = new HashMap<>(parameters);
        request.put("vmid", Long.toString(guest));
        Backup backup;
        try {
            backup = manager.prepareBackup(new RootCaller(), request);
        } catch (GuestException e) {
            log.accept("guest " + guest + " failed: " + e.getMessage());
            throw e;
        }
        if (backup.save(backup.guests().getFirst(), log) instanceof BackupResult.Failed failed) {
            if (failed.cancelled()) {
                throw new CancelledException();
            }
            throw new GuestException(Kind.FAILED, failed.reason());
        }
    }

    @Override
    public boolean awaitsStart(long guest) {
        return !boot.record().isSettled(guest)
                && host.files().find(guest).filter(file -> file.isSet("onboot")).isPresent();
    }

    @Override
    public boolean isMigrating(long guest) {
        return host.files().find(guest).filter(GuestBackup::isMigrating).isPresent();
    }

    @Override
    public boolean isOnline(String node) {
        return node.equals(host.files().node())
                || demands.find(NodeDirectory.class)
                        .flatMap(nodes -> nodes.find(node))
                        .filter(ClusterNode::online)
                        .isPresent();
    }

    @Override
    public boolean leavesJobsToOthers(String node) {
        if (node.equals(host.files().node())) {
            return !boot.startsGuests() || host.proxmox().runsJobs();
        }
        return demands.find(ClusterStatus.class)
                .filter(status -> status.nodes().stream()
                        .anyMatch(each -> each.name().equals(node)
                                && NodeFeatures.lacks(status, each.nodeId(), Subsystem.GUESTS.feature())))
                .isPresent();
    }
}

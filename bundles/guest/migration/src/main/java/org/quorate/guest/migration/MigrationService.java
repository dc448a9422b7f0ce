package org.quorate.guest.migration;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.guest.Migrations;
import org.quorate.ha.HighAvailability;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.peer.Peers;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.spi.guest.LiveMigration;
import org.quorate.spi.guest.Replicas;
import org.quorate.storage.Volumes;
import org.quorate.tasks.Tasks;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/**
 * Connects {@link Migrator} to the framework. HA and the plugins are looked up for each use,
 * because references to them would form cycles.
 */
@Component(service = Migrations.class, property = OnDemand.PEER + "=" + Channel.SERVICE)
@OnDemand(Subsystem.GUESTS)
public final class MigrationService implements Migrations, PeerService {
    private static final System.Logger LOG = System.getLogger(MigrationService.class.getName());
    private static final long RETRY_SECONDS = 1;

    private final BundleContext context;
    private final Services services;
    private final Submissions submissions;
    private final Migrator migrator;
    private final ScheduledThreadPoolExecutor recovery = Supervised.executor(
            Thread.ofPlatform().daemon().name("quorate-migration-recovery").factory());
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** Starts to settle the migrations that the journal lists. */
    @Activate
    public MigrationService(
            BundleContext context,
            @Reference NodeIdentity self,
            @Reference NodeHome home,
            @Reference ClusterTree tree,
            @Reference NodeDirectory nodes,
            @Reference GuestControl guests,
            @Reference Volumes volumes,
            @Reference Peers peers,
            @Reference Tasks tasks) {
        this.context = context;
        services = new Services(
                self.name(),
                home,
                tree,
                nodes,
                guests,
                volumes,
                peers,
                type -> find(LiveMigration.class, "(" + GuestRuntime.TYPE + "=" + type.id() + ")"),
                () -> find(Replicas.class, null));
        migrator = new Migrator(services, () -> schedule(0));
        submissions = new Submissions(services, migrator, tasks, () -> find(HighAvailability.class, null));
        if (Journal.exists(home)) {
            schedule(0);
        }
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        recovery.shutdownNow();
        migrator.stop();
        recovery.awaitTermination(RETRY_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void serve(PeerConnection connection) throws IOException, InterruptedException {
        migrator.serve(connection);
    }

    @Override
    public String submit(Caller caller, String type, long id, String target, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        return submissions.submit(caller, type, id, target, parameters);
    }

    @Override
    public void migrate(String type, long id, String target, Map<String, String> parameters, Consumer<String> log)
            throws GuestException, InterruptedException {
        var defaults = services.view().datacenter();
        migrator.migrate(Request.parse(type, id, target, parameters, defaults), log);
    }

    @Override
    public void relocate(String type, long id, String target, Duration timeout, Consumer<String> log)
            throws GuestException, InterruptedException {
        var defaults = services.view().datacenter();
        var parameters = Map.of("timeout", Long.toString(timeout.toSeconds()));
        migrator.migrate(Request.parse(type, id, target, parameters, defaults).stopping(), log);
    }

    private void schedule(long seconds) {
        try {
            if (scheduled.compareAndSet(false, true)) {
                recovery.schedule(this::recover, seconds, TimeUnit.SECONDS);
            }
        } catch (RejectedExecutionException _) {
            // The bundle has stopped, and reads the journal when it starts again.
        }
    }

    private void recover() {
        scheduled.set(false);
        boolean remains = true;
        try {
            NodeStart.await();
            remains = migrator.settleAll();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot list the migrations", e); // MigrationCheck reports it.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            if (remains) {
                schedule(RETRY_SECONDS);
            }
        }
    }

    /** Returns the service with the highest ranking. The framework releases it when this bundle or the provider stops. */
    private <S> Optional<S> find(Class<S> type, @Nullable String filter) {
        try {
            return context.getServiceReferences(type, filter).stream()
                    .max(Comparable::compareTo)
                    .map(context::getService);
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(filter, e);
        } catch (IllegalStateException _) {
            return Optional.empty(); // This bundle has stopped.
        }
    }
}

package org.quorate.clusterfs.fuse;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.clusterfs.fuse.kernel.MountException;
import org.quorate.clusterfs.fuse.kernel.MountWatch;
import org.quorate.node.Handovers;
import org.quorate.node.NodeHome;
import org.quorate.node.lifecycle.ClientEndpoints;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.support.CatchUp;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/**
 * Mounts the tree where the node wants it, from the first moment there is a tree until this component ends. The tree may
 * be exchanged meanwhile, and so may this component: its successor takes the mount over.
 * A mount that is lost or cannot be created is logged once and retried until it succeeds.
 */
@Component(name = TreeMount.PID, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = TreeMount.Config.class)
public final class TreeMount {
    static final String PID = "org.quorate.clusterfs.fuse";

    private static final Logger LOG = System.getLogger(TreeMount.class.getName());

    /** The pause before each check, which limits the rate of retries and of reading a busy mount table. */
    private static final long CHECK_MILLIS = 500;

    @ObjectClassDefinition(name = "Cluster file system mount")
    @interface Config {
        @AttributeDefinition(
                name = "Group",
                description = "Group that owns all files and can read those that are not private. If the group does not"
                        + " exist, root's group is used.")
        String group() default "www-data";

        @AttributeDefinition(
                name = "Readers",
                min = "0",
                max = "16",
                description =
                        "Threads that take requests from the kernel; 0 is one per processor, at most 4. Several readers do not poll.")
        int readers() default 1;

        @AttributeDefinition(
                name = "Poll",
                min = "0",
                max = "1000",
                description = "Microseconds that a reader thread busy-polls after a request if a processor is idle and"
                        + " no write is in progress. 0 disables polling.")
        int poll_microseconds() default 100;

        @AttributeDefinition(
                name = "File system wait timeout",
                min = "0",
                max = "60",
                description =
                        "Seconds that callers wait while the cluster file system or this bundle is being replaced,"
                                + " before they get errors.")
        int tree_wait_seconds() default 5;
    }

    private final @Nullable Path folder;
    private final TreeEvents events;
    private final Handovers handovers;
    private final NodeLifecycle lifecycle;
    private final Settings settings;
    private final Trees trees;
    private final ScheduledExecutorService checks = Supervised.executor(
            Thread.ofPlatform().name("quorate-remount").daemon().factory());
    private final MountWatch watch = new MountWatch();
    private boolean active;
    private CompletableFuture<Void> caughtUp = CompletableFuture.completedFuture(null);
    private String lastFailure = "";
    private @Nullable MountSession session;

    /** Made by the component runtime. */
    @Activate
    public TreeMount(
            Config config,
            @Reference NodeHome home,
            @Reference TreeEvents events,
            @Reference Handovers handovers,
            @Reference NodeLifecycle lifecycle) {
        this.lifecycle = lifecycle;
        this.folder = home.mount().orElse(null);
        this.events = events;
        this.handovers = handovers;
        this.settings = Settings.of(
                GroupFile.gid(config.group()),
                config.readers(),
                Duration.of(config.poll_microseconds(), ChronoUnit.MICROS),
                Duration.ofSeconds(config.tree_wait_seconds()));
        this.trees = new Trees(settings.treeWait());
    }

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    synchronized void bindTree(ClusterTree tree) {
        trees.arrived(tree);
        if (session != null) {
            session.listener().allChanged(); // another tree, maybe of another state
        } else {
            // Callers that have waited through a restart would take a node without quorum for a failure.
            caughtUp.cancel(false);
            caughtUp = CatchUp.of(tree, lifecycle.endpoints().quorumTimeout());
            if (caughtUp.isDone()) {
                mountTree();
            } else {
                var _ = caughtUp.thenRunAsync(this::check, checks);
            }
        }
    }

    /** Only what was activated is deactivated: a tree that came before is mounted now. A mount that was left does not wait for one. */
    @Activate
    synchronized void begin() {
        active = true;
        handovers
                .take(PID)
                .flatMap(left -> MountSession.takeOver(left, trees, settings))
                .ifPresentOrElse(this::use, this::mountTree);
        if (folder != null) {
            var _ = checks.scheduleWithFixedDelay(
                    this::checkAndWait, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void checkAndWait() {
        if (check()) {
            watch.await();
        }
    }

    /** Mounts again if the mount is lost or the last attempt failed. Returns whether the mount exists. */
    private synchronized boolean check() {
        if (session != null && session.isLost()) {
            LOG.log(
                    Level.WARNING,
                    "{0} was unmounted while the node was running and is being mounted again; stop the node to"
                            + " unmount it",
                    folder);
            var lost = session;
            lifecycle.setMounted(false);
            session = null;
            events.tellNobody();
            lost.close();
        }
        if (session == null) {
            mountTree();
        }
        return session != null;
    }

    private void mountTree() {
        if (active && folder != null && trees.has() && caughtUp.isDone()) {
            mount(folder);
        }
    }

    void unbindTree(ClusterTree tree) {
        trees.left(tree);
    }

    private void mount(Path at) {
        try {
            var lease = lifecycle.endpoints().lease(ClientEndpoints.Kind.MOUNT);
            use(
                    lease.isPresent()
                            ? MountSession.resume(at, lease.get(), trees, settings)
                            : MountSession.open(at, trees, settings));
            lastFailure = "";
        } catch (MountException failure) {
            if (!lastFailure.equals(failure.toString())) {
                lastFailure = failure.toString();
                LOG.log(Level.WARNING, "{0}; the node continues without the mount and retries", failure.getMessage());
            }
        }
    }

    private void use(MountSession next) {
        events.tell(next.listener());
        next.listener().allChanged(); // while nobody listened
        session = next;
        next.onDisconnect(watch::wake);
        lifecycle.setMounted(true);
    }

    @Deactivate
    synchronized void close() {
        active = false;
        caughtUp.cancel(false);
        lifecycle.setMounted(false);
        if (folder != null) {
            watch.wake();
            checks.execute(watch::close);
        }
        checks.shutdown();
        events.tellNobody();
        if (session != null) {
            session.handOver().ifPresent(left -> handovers.leave(PID, left, settings.treeWait()));
            session = null;
        }
    }
}

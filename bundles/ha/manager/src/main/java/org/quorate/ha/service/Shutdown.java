package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.FormerNames;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Departure;
import org.quorate.node.NodeIdentity;
import org.quorate.node.lifecycle.NodeLifecycle;

/** Applies {@code shutdown_policy} when the machine shuts down. Also stops the services of a node that was
 * removed from the cluster, because no other node can fence it. Thread safe. */
final class Shutdown {
    private static final System.Logger LOG = System.getLogger(ResourceManager.class.getName());

    private final Controller controller;
    private final HaFiles files;
    private final String self;
    private final Duration migration;
    private final Duration stop;
    private boolean begun;
    private final CompletableFuture<Boolean> evacuated = new CompletableFuture<>();
    private final CompletableFuture<Boolean> departed = new CompletableFuture<>();

    private volatile boolean evacuating;

    /**
     * Creates the procedure.
     *
     * @param migration how long guests may take to migrate
     * @param stop how long the remaining services may take to stop
     */
    Shutdown(Controller controller, HaFiles files, String self, Duration migration, Duration stop) {
        this.controller = controller;
        this.files = files;
        this.self = self;
        this.migration = migration;
        this.stop = stop;
    }

    /** Takes in the progress after a poll. */
    void polled() {
        if (evacuating && !evacuated.isDone()) {
            NodeLifecycle.current().postponeStop();
        }
        if (controller.isDeparting() || controller.hasDeparted()) {
            evacuated.complete(true);
        }
        if (controller.hasDeparted()) {
            departed.complete(true);
        }
    }

    /** Does the same as {@link #run} before the process exits, while the storage services still run. */
    synchronized void runIfMachineEnds() {
        if (!begun && MachineEnd.now() != MachineEnd.NONE) {
            run();
        }
    }

    /** Waits until the services have left or stopped, if the machine shuts down. Only the first call does anything. */
    synchronized void run() {
        boolean first = !begun;
        begun = true;
        if (!first || !files.areUsed()) {
            return;
        }
        if (isRemoved() && !controller.servicesOn(self).isEmpty()) {
            LOG.log(Level.WARNING, "ha: this node was removed from the cluster, and stops its services");
            controller.depart();
            awaitStop();
            return;
        }
        var end = MachineEnd.now();
        if (end == MachineEnd.NONE) {
            return;
        }
        var datacenter = files.datacenter();
        datacenter.problems().forEach(problem -> LOG.log(Level.WARNING, "ha: {0}", problem));
        var departure = Departure.of(datacenter.shutdownPolicy(), end == MachineEnd.REBOOT);
        evacuating = departure == Departure.MIGRATE;
        controller.shutDown(departure);
        if (departure == Departure.MIGRATE && !await(evacuated, migration)) {
            LOG.log(
                    Level.WARNING,
                    "ha: not all guests have migrated within {0} s; the others are shut down and started elsewhere",
                    migration.toSeconds());
            controller.depart();
        }
        awaitStop();
    }

    private boolean isRemoved() {
        try {
            var shared = ClusterConfig.parse(new String(files.read("corosync.conf"), UTF_8), "corosync.conf");
            var nodes = shared.nodes();
            return !nodes.isEmpty()
                    && !FormerNames.of(shared.document()).contains(self)
                    && nodes.stream()
                            .noneMatch(node -> new NodeIdentity(node.nodeId(), node.name())
                                    .name()
                                    .equals(self));
        } catch (ConfigurationException _) {
            return false; // no node uses an invalid file
        }
    }

    private void awaitStop() {
        if (!await(departed, stop)) {
            LOG.log(
                    Level.ERROR,
                    "ha: not all services have stopped; they wait until this machine is back, or until ''quorate fence ack {0}''",
                    self);
        }
    }

    private static boolean await(CompletableFuture<Boolean> step, Duration timeout) {
        return step.completeOnTimeout(false, timeout.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}

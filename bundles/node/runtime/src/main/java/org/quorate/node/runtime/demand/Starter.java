package org.quorate.node.runtime.demand;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.mode.PassiveMode;
import org.quorate.node.runtime.feature.FeatureBundles;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeWatch;

/** Activates the {@link OnDemand} components of the configured subsystems, after each change of those services or of a trigger's files. */
@Component(service = {})
public final class Starter {
    private static final System.Logger LOG = System.getLogger(Starter.class.getName());
    private static final long RETRY_SECONDS = 10;

    private final BundleContext context;
    private final DemandService demands;
    private final NodeFiles files;
    private final StartAnnouncement announcement;
    private final AllServiceListener listener = _ -> scanSoon();
    private final List<TreeWatch> watches;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor worker =
            Supervised.executor(Thread.ofVirtual().name("quorate-demand").factory());
    private final Thread start;

    /** Whether a scan is scheduled to repeat a failed activation. Used by the worker only. */
    private boolean retrying;

    /** The disabled subsystems whose use has been checked. Used by the worker only. */
    private final Set<Subsystem> examined = new HashSet<>();

    /** Subscribes to the changes, then scans. */
    @Activate
    public Starter(
            BundleContext context,
            @Reference DemandService demands,
            @Reference ClusterTree tree,
            @Reference NodeHome home,
            @Reference StartAnnouncement announcement)
            throws InvalidSyntaxException {
        this.context = context;
        this.demands = demands;
        this.announcement = announcement;
        files = new NodeFiles(tree, home.root());
        worker.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        worker.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        context.addServiceListener(listener, "(" + OnDemand.PROPERTY + "=*)");
        var readers = new HashMap<String, Set<Subsystem>>();
        for (var subsystem : Subsystem.values()) {
            for (var path : Triggers.of(subsystem).shared()) {
                readers.computeIfAbsent(path.split("/", 2)[0], _ -> new HashSet<>())
                        .add(subsystem);
            }
        }
        watches = readers.entrySet().stream()
                .map(top -> tree.watch(top.getKey(), () -> {
                    if (!demands.configured().containsAll(top.getValue())) {
                        scanSoon();
                    }
                }))
                .toList();
        start = Thread.ofVirtual().name("quorate-demand-start").start(Supervised.logged(this::followStart));
    }

    /** Does not interrupt or await the worker, which may be inside the component runtime. */
    @Deactivate
    void close() {
        context.removeServiceListener(listener);
        watches.forEach(TreeWatch::close);
        start.interrupt();
        worker.shutdown();
    }

    private void followStart() {
        try {
            scanSoon();
            NodeStart.await();
            scanSoon();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void scanSoon() {
        if (scheduled.compareAndSet(false, true)) {
            worker.execute(this::scan);
        }
    }

    private void scan() {
        scheduled.set(false);
        boolean starting = NodeStart.isUnderWay();
        // The firewall needs no other feature, and the machine is unprotected until it runs.
        for (var subsystem : starting ? List.of(Subsystem.FIREWALL) : List.of(Subsystem.values())) {
            if (isStopping()) {
                return;
            }
            if (demands.configured().contains(subsystem) || isTriggered(subsystem)) {
                demands.configured().add(subsystem);
                services(subsystem, "").forEach(this::activate);
                warnIfDisabled(subsystem);
            }
        }
        if (!starting) {
            announcement.end();
        }
    }

    /** A node that has only the core runs no health check that would report this. */
    private void warnIfDisabled(Subsystem subsystem) {
        var running = FeatureBundles.running();
        var name = subsystem.feature();
        if (!running.isEmpty()
                && !running.contains(name)
                && !PassiveMode.isOn()
                && !NodeStart.isUnderWay()
                && examined.add(subsystem)) {
            demands.usage(subsystem)
                    .ifPresent(reason -> LOG.log(
                            System.Logger.Level.WARNING,
                            "{0}, but the feature {1} is disabled on this node; to use it, run ''quorate feature enable {1}''",
                            reason.split("; ", 2)[0],
                            name));
        }
    }

    private boolean isStopping() {
        return worker.isShutdown()
                || context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING;
    }

    private boolean isTriggered(Subsystem subsystem) {
        var triggers = Triggers.of(subsystem);
        return triggers.match(files)
                || triggers.settings().stream()
                        .anyMatch(filter -> !services(subsystem, filter).isEmpty());
    }

    private List<ServiceReference<?>> services(Subsystem subsystem, String filter) {
        return demands.references(null, "(&(" + OnDemand.PROPERTY + "=" + subsystem.name() + ")" + filter + ")");
    }

    private void activate(ServiceReference<?> service) {
        if (!isStopping() && context.getService(service) == null && !retrying) {
            // The component runtime logs the cause, unless the service is being unregistered.
            LOG.log(System.Logger.Level.DEBUG, "cannot activate {0}; retrying", service);
            retrying = true;
            var _ = worker.schedule(
                    () -> {
                        retrying = false;
                        scan();
                    },
                    RETRY_SECONDS,
                    TimeUnit.SECONDS);
        }
    }
}

package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.SynchronousBundleListener;
import org.quorate.containment.PluginFaults;
import org.quorate.gate.HealthGate;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;
import org.quorate.threads.Supervised;

/** Runs the operations of the {@link Deployer} on one thread, and scans the deploy directory after each change. Thread safe. */
final class PluginManager implements LocalPlugins, HealthGate {
    private static final Logger LOG = System.getLogger(PluginManager.class.getName());
    private static final Duration POLL = Duration.ofMillis(500);

    /** The scans after a change: one that may be under way, and two that must agree. */
    private static final int SCANS = 3;

    /** An operation on the manager's thread. */
    interface Operation {
        void run(Deployer deployer) throws PluginException, IOException, InterruptedException;
    }

    private final BundleContext context;
    private final Deployer deployer;
    private final boolean safeMode;
    private final ScheduledThreadPoolExecutor thread = Supervised.executor(Thread.ofPlatform()
            .name("quorate-plugins")
            .daemon()
            .inheritInheritableThreadLocals(false)
            .factory());
    private final CountDownLatch started = new CountDownLatch(1);
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
    private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

    /** A scan is scheduled while this is positive; {@link #start} schedules the first. */
    private final AtomicInteger scansDue = new AtomicInteger(SCANS);

    private final DeployWatch deployWatch;
    private String lastError = "";

    PluginManager(Deployer deployer, boolean safeMode) {
        this.deployer = deployer;
        this.safeMode = safeMode;
        this.context = FrameworkUtil.getBundle(PluginManager.class).getBundleContext();
        this.deployWatch = new DeployWatch(
                Source.DEPLOY.directory(Path.of(context.getProperty("quorate.home"))), this::requestScans);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        context.addBundleListener((SynchronousBundleListener) _ -> bundleChanged());
    }

    /** Schedules a scan, because the bundles or the features of the node have changed. */
    void bundleChanged() {
        if (started.getCount() == 0) {
            requestScans();
            watchers.forEach(Runnable::run);
        }
    }

    /** Runs a step of the node's start, and waits for it. A failure is logged, because the node starts without its plugins too. */
    void duringBoot(Operation step) {
        try {
            submit(step);
        } catch (PluginException e) {
            if (!thread.isShutdown()) {
                LOG.log(Level.ERROR, "{0}", e.getMessage());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts the plugins in the background, and accepts changes from then on. */
    void start() {
        try {
            thread.execute(() -> background(Deployer::start));
            scheduleScan();
        } catch (RejectedExecutionException _) {
            // the node is stopping
        }
        started.countDown();
    }

    private void requestScans() {
        if (scansDue.getAndSet(SCANS) == 0) {
            scheduleScan();
        }
    }

    private void scheduleScan() {
        try {
            var _ = thread.schedule(this::scan, POLL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            // the manager has stopped
        }
    }

    private void scan() {
        boolean complete = false;
        try {
            boolean watched = deployWatch.renew();
            background(Deployer::poll);
            complete = watched && lastError.isEmpty();
        } finally {
            if (!complete) {
                scansDue.set(SCANS);
            }
            if (scansDue.decrementAndGet() > 0) {
                scheduleScan();
            }
        }
    }

    private void background(Operation operation) {
        try {
            operation.run(deployer);
            lastError = "";
        } catch (PluginException | IOException e) {
            if (!thread.isShutdown() && !lastError.equals(e.toString())) {
                LOG.log(Level.ERROR, "{0}", describe(e));
            }
            lastError = e.toString();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            watchers.forEach(Runnable::run);
        }
    }

    /** Stops the thread. A change in progress is completed, unless the whole node is stopping. */
    void close(boolean nodeStops) throws InterruptedException {
        deployWatch.close();
        if (nodeStops) {
            thread.shutdownNow();
        } else {
            thread.shutdown();
        }
        started.countDown();
        var _ = thread.awaitTermination(nodeStops ? 2 : 300, TimeUnit.SECONDS);
        pending.forEach(result -> result.completeExceptionally(stopped()));
        if (NodeLifecycle.current().exitCode().isPresent()) {
            deployer.recordFatalTrial();
        }
    }

    /** Runs an operation once the node has started. It continues if the caller is interrupted. */
    void change(Operation operation) throws PluginException, InterruptedException {
        started.await();
        submit(operation);
    }

    private void submit(Operation operation) throws PluginException, InterruptedException {
        var result = new CompletableFuture<Boolean>();
        pending.add(result);
        try {
            thread.execute(() -> perform(operation, result));
            result.get();
        } catch (RejectedExecutionException _) {
            throw stopped();
        } catch (ExecutionException e) {
            throw new PluginException(describe(Objects.requireNonNullElse(e.getCause(), e)));
        } finally {
            pending.remove(result);
        }
    }

    private void perform(Operation operation, CompletableFuture<Boolean> result) {
        try {
            operation.run(deployer);
            result.complete(true);
        } catch (InterruptedException _) {
            result.completeExceptionally(stopped());
        } catch (PluginException | IOException e) {
            result.completeExceptionally(e);
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
            throw e;
        } finally {
            watchers.forEach(Runnable::run);
        }
    }

    private static String describe(Throwable failure) {
        return switch (failure) {
            case PluginException refusal -> String.valueOf(refusal.getMessage());
            case IOException _ ->
                "the plugin files cannot be accessed (" + failure
                        + "); check the permissions and the free space of the node's home";
            default -> "the plugin manager failed (" + failure + "); see the node's log";
        };
    }

    private static PluginException stopped() {
        return new PluginException("the plugin manager has stopped; try again when the node is running");
    }

    @Override
    public Jar check(Path jar) throws PluginException, InterruptedException {
        var checked = new CompletableFuture<PluginJar>();
        change(plugins -> checked.complete(plugins.check(jar)));
        var result = checked.join();
        return new Jar(
                result.name(),
                result.version().toString(),
                result.sha256(),
                result.parts().stream().map(Object::toString).toList());
    }

    @Override
    public void checkRemoval(String name) throws PluginException, InterruptedException {
        change(plugins -> plugins.checkRemoval(name));
    }

    @Override
    public void undo(String name, Optional<Path> jar) throws PluginException, InterruptedException {
        change(plugins -> plugins.undo(name, jar));
    }

    @Override
    public void activate(Path jar) throws PluginException, InterruptedException {
        change(plugins -> plugins.activate(jar));
    }

    @Override
    public void deactivate(String name) throws PluginException, InterruptedException {
        change(plugins -> plugins.deactivate(name));
    }

    @Override
    public Optional<String> reconfigure(Set<Long> bundleIds, Runnable apply, Runnable undo)
            throws InterruptedException {
        var refusal = new AtomicReference<Optional<String>>(Optional.empty());
        try {
            change(plugins -> {
                try {
                    plugins.reconfigure(bundleIds, apply, undo);
                } catch (PluginException e) {
                    refusal.set(Optional.of(String.valueOf(e.getMessage())));
                }
            });
        } catch (PluginException e) {
            throw new IllegalStateException(e.getMessage(), e); // the gate has given no verdict
        }
        return Objects.requireNonNull(refusal.get());
    }

    @Override
    public List<Installed> list() {
        return deployer.list();
    }

    @Override
    public Runnable watch(Runnable onChange) {
        watchers.add(onChange);
        var unwatchFaults = PluginFaults.watch(onChange);
        var unwatchSingletons = Singletons.watch(context, onChange);
        return () -> {
            watchers.remove(onChange);
            unwatchFaults.run();
            unwatchSingletons.run();
        };
    }

    @Override
    public boolean isSafeMode() {
        return safeMode;
    }
}

package com.example.leaks;

import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Shell commands that update bundles, and report what remains of the old revisions. */
@Component(
        service = LeakProbe.class,
        immediate = true,
        property = {
            "osgi.command.scope=leak",
            "osgi.command.function=providers",
            "osgi.command.function=replace",
            "osgi.command.function=replaceQuickly",
            "osgi.command.function=deleteWhileStarting",
            "osgi.command.function=track",
            "osgi.command.function=settle",
            "osgi.command.function=measure"
        })
public final class LeakProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY = Duration.ofMillis(10);

    /** The serial collector removes all garbage only in every fourth full collection. */
    private static final int COLLECTIONS = 5;

    private record Replaced(String bundle, WeakReference<ClassLoader> loader) {}

    private final BundleContext context;
    private final List<Replaced> replaced = new ArrayList<>();

    @Activate
    public LeakProbe(BundleContext context) {
        this.context = context;
    }

    /** Returns the names of Quorate's bundles that no other bundle imports from. */
    public String providers() {
        context.getBundle(0)
                .adapt(FrameworkWiring.class)
                .resolveBundles(null); // an update leaves a stopped bundle unresolved
        return Arrays.stream(context.getBundles())
                .filter(bundle -> bundle.getSymbolicName().startsWith("org.quorate."))
                .filter(bundle -> wiring(bundle)
                        .getProvidedWires(PackageNamespace.PACKAGE_NAMESPACE)
                        .isEmpty())
                .map(Bundle::getSymbolicName)
                .collect(Collectors.joining(" "));
    }

    /** Updates a bundle from its location, and waits until the file system accepts a write. Refreshes the importers, if it has any. */
    public void replace(String name) throws Exception {
        var bundle = bundle(name);
        outsideTheSession(() -> {
            var framework = context.getBundle(0).adapt(FrameworkWiring.class);
            framework.resolveBundles(List.of(bundle));
            track(name);
            reload(bundle);
            if (framework.getRemovalPendingBundles().contains(bundle)) {
                var refreshed = new CountDownLatch(1);
                framework.refreshBundles(List.of(bundle), _ -> refreshed.countDown());
                refreshed.await();
            }
            return bundle;
        });
        settle();
    }

    /** Updates a bundle so quickly that the Configurator fails to read it, and deletes and creates its default configuration. */
    public void replaceQuickly(String name, int times) throws Exception {
        var bundle = bundle(name);
        outsideTheSession(() -> {
            for (int i = 0; i < times; i++) {
                reload(bundle);
                LockSupport.parkNanos(i % 40 * 250_000L); // varies the point at which the stop meets the delivery
            }
            return bundle;
        });
    }

    /** Starts a bundle repeatedly, and each time deletes the configuration of the same name while its components are being enabled. */
    public void deleteWhileStarting(String name, int times) throws Exception {
        var bundle = bundle(name);
        var admin = context.getService(context.getServiceReference(ConfigurationAdmin.class));
        var settings = admin.getConfiguration(name, "?").getProperties();
        outsideTheSession(() -> {
            long startNanos = 0;
            for (int i = 0; i < times; i++) {
                bundle.stop();
                var configuration = admin.getConfiguration(name, "?");
                configuration.update(settings);
                long delay = startNanos * (i % 100) / 100; // varies the point at which the deletion meets the start
                var deletion = new FutureTask<>(() -> {
                    LockSupport.parkNanos(delay);
                    configuration.delete();
                    return configuration;
                });
                long began = System.nanoTime();
                Thread.ofPlatform().start(deletion);
                bundle.start();
                startNanos = System.nanoTime() - began;
                deletion.get();
            }
            admin.getConfiguration(name, "?").update(settings);
            return bundle;
        });
    }

    /** Counts the current class loader of a bundle as old. The caller then replaces or removes the bundle. */
    public void track(String name) {
        replaced.add(new Replaced(name, new WeakReference<>(wiring(bundle(name)).getClassLoader())));
    }

    /** Takes the steps of {@code bundle:update}, which refuses the plugin manager itself. */
    private void reload(Bundle bundle) throws BundleException {
        boolean running = (bundle.getState() & (Bundle.STARTING | Bundle.ACTIVE)) != 0;
        bundle.stop(Bundle.STOP_TRANSIENT);
        bundle.update();
        if (running) {
            context.getBundle(0).adapt(FrameworkWiring.class).resolveBundles(List.of(bundle));
            bundle.start(Bundle.START_TRANSIENT);
        }
    }

    private Bundle bundle(String name) {
        return Arrays.stream(context.getBundles())
                .filter(one -> one.getSymbolicName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Threads inherit the streams of a shell session, and would keep it. */
    private static void outsideTheSession(Callable<?> action) throws Exception {
        var task = new FutureTask<>(action);
        Thread.ofPlatform().inheritInheritableThreadLocals(false).start(task).join();
        task.get();
    }

    /** Waits until the file system accepts a write. */
    public void settle() throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!write()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the file system accepts no write");
            }
            LockSupport.parkNanos(RETRY.toNanos());
        }
    }

    private boolean write() throws InterruptedException {
        var reference = context.getServiceReference(ClusterTree.class);
        var tree = reference == null ? null : context.getService(reference);
        if (tree == null) {
            return false;
        }
        try {
            ClusterTree.await(tree.put("leak-probe", new byte[1]));
            return true;
        } catch (TreeException _) {
            return false;
        } finally {
            context.ungetService(reference);
        }
    }

    /** Collects garbage, and returns lines: the old class loaders by bundle, the live heap in bytes, and each platform thread. */
    public String measure() {
        long heap = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            heap = Math.min(heap, heapAfterCollection());
        }
        replaced.removeIf(one -> one.loader.refersTo(null));
        var loaders =
                replaced.stream().collect(Collectors.groupingBy(Replaced::bundle, TreeMap::new, Collectors.counting()));
        var threads = Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .sorted()
                .collect(Collectors.joining("\n"));
        return loaders + "\n" + heap + "\n" + threads;
    }

    private static long heapAfterCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getCollectionUsage() != null)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }

    private static BundleWiring wiring(Bundle bundle) {
        return bundle.adapt(BundleWiring.class);
    }
}

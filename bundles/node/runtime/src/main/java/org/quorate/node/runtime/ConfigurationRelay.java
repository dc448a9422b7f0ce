package org.quorate.node.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.cm.SynchronousConfigurationListener;
import org.quorate.gate.ConfigurationDelivery;
import org.quorate.threads.Supervised;

/**
 * Passes the events of Configuration Admin to Declarative Services, but never while a bundle stops. Felix SCR does not exclude the two: a
 * component that it activates for a new configuration during the stop is never deactivated. The same holds for a component
 * that it is enabling when the configuration is deleted, so a deletion also waits for the bundles that start. Thread safe.
 *
 * <p>The relay hides SCR's listener from Configuration Admin, so it must be registered before SCR starts.
 */
final class ConfigurationRelay implements ConfigurationDelivery {
    private static final String SCR_LISTENER = "Declarative Services Configuration Support Listener";
    private static final String CONFIGURATOR_THREAD = "Apache Felix Configurator Worker Thread";

    /** How long a stop and a delivery wait for each other. One that takes longer is blocked in a component. */
    private static final Duration EXCLUSION = Duration.ofSeconds(10);

    private final BundleContext context;

    // Guarded by this.
    private final Set<Bundle> stopping = new HashSet<>();
    /** The STARTED events that SCR may still be processing. */
    private final Set<BundleEvent> starting = new HashSet<>();

    private @Nullable Thread delivering;
    private boolean deleting;
    private long queued;

    ConfigurationRelay(BundleContext context) {
        this.context = context;
    }

    void register() {
        context.registerService(ConfigurationListener.class, this::deliver, null);
        context.registerService(SynchronousConfigurationListener.class, _ -> count(1), null);
        context.addBundleListener(this::dispatched);
        context.registerService(EventHook.class, (event, _) -> bundleChanged(event), null);
        context.registerService(
                EventListenerHook.class,
                (event, listeners) -> {
                    if (isScrListener(event.getServiceReference())) {
                        listeners.keySet().removeIf(listener -> isAdmin(listener, event.getServiceReference()));
                    }
                },
                null);
        context.registerService(
                FindHook.class,
                (finder, _, _, _, found) ->
                        found.removeIf(service -> isScrListener(service) && isAdmin(finder, service)),
                null);
        context.registerService(ConfigurationDelivery.class, this, null);
    }

    private static boolean isScrListener(ServiceReference<?> service) {
        return SCR_LISTENER.equals(service.getProperty(Constants.SERVICE_DESCRIPTION));
    }

    /** SCR registers its listener in the name of Configuration Admin. */
    private static boolean isAdmin(BundleContext user, ServiceReference<?> listener) {
        var admin = listener.getBundle();
        return admin != null && user.equals(admin.getBundleContext());
    }

    /** Omits a listener that Configuration Admin found before this relay existed, as it does in a framework without the launcher. */
    private Collection<ServiceReference<ConfigurationListener>> hiddenListeners() {
        try {
            return context
                    .getServiceReferences(
                            ConfigurationListener.class, "(" + Constants.SERVICE_DESCRIPTION + "=" + SCR_LISTENER + ")")
                    .stream()
                    .filter(listener -> {
                        var users = listener.getUsingBundles();
                        return users == null || !Arrays.asList(users).contains(listener.getBundle());
                    })
                    .toList();
        } catch (IllegalStateException _) {
            return List.of(); // the framework is stopping
        } catch (InvalidSyntaxException e) {
            throw new AssertionError(e);
        }
    }

    /** Uses another thread, because an interrupt would end the only event thread of Configuration Admin. */
    private synchronized void deliver(ConfigurationEvent event) {
        try {
            // A changed location can delete a component too. For an update, SCR itself waits until the component is
            // enabled.
            boolean deletion = event.getType() != ConfigurationEvent.CM_UPDATED;
            if (!waitUntil(() -> stopping.isEmpty() && (!deletion || starting.isEmpty()), EXCLUSION)) {
                starting.clear();
                stopping.clear(); // SCR activates no component of a bundle that it has begun to stop
            }
            var thread = Thread.ofPlatform()
                    .name("quorate-configuration")
                    .daemon()
                    .inheritInheritableThreadLocals(false)
                    .unstarted(Supervised.logged(() -> forward(event)));
            delivering = thread;
            deleting = deletion;
            thread.start();
            while (thread.equals(delivering)) {
                wait();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            count(-1);
        }
    }

    private void forward(ConfigurationEvent event) {
        try {
            for (var reference : hiddenListeners()) {
                var listener = context.getService(reference);
                if (listener != null) {
                    listener.configurationEvent(event);
                }
            }
        } finally {
            release(Thread.currentThread());
        }
    }

    private synchronized void release(Thread thread) {
        if (thread.equals(delivering)) {
            delivering = null;
            notifyAll();
        }
    }

    private synchronized void count(int change) {
        queued += change;
        notifyAll();
    }

    /** Runs before SCR learns of the event. */
    private synchronized void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED) {
            stopping.remove(event.getBundle());
            notifyAll();
        } else if (event.getType() == BundleEvent.STOPPING && event.getBundle().getBundleId() != 0) {
            stopping.add(event.getBundle());
            awaitDelivery();
        } else if (event.getType() == BundleEvent.STARTED) {
            starting.add(event);
            if (deleting) {
                awaitDelivery();
            }
        }
    }

    /** Runs after SCR has processed the event, because the framework calls the synchronous listeners first. */
    private synchronized void dispatched(BundleEvent event) {
        if (starting.remove(event)) {
            notifyAll();
        }
    }

    private synchronized void awaitDelivery() {
        var current = delivering;
        try {
            waitUntil(
                    () -> current == null || !current.equals(delivering) || current.equals(Thread.currentThread()),
                    EXCLUSION);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean waitUntil(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos();
                left > 0 && !condition.getAsBoolean();
                left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return condition.getAsBoolean();
    }

    @Override
    public boolean await(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        // The Configurator has no API. Its thread exists while it has bundles to read.
        for (var thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals(CONFIGURATOR_THREAD) && !thread.join(timeout)) {
                return false;
            }
        }
        return waitUntil(() -> queued <= 0, Duration.ofNanos(deadline - System.nanoTime()));
    }

    @Override
    public synchronized void abandon() {
        var thread = delivering;
        if (thread != null) {
            thread.interrupt();
            release(thread);
        }
    }
}

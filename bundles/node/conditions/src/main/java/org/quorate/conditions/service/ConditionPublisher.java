package org.quorate.conditions.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;
import org.osgi.framework.hooks.service.ListenerHook;
import org.osgi.service.condition.Condition;
import org.quorate.containment.ConditionStates;

/**
 * Publishes one condition to the bundles that track it. Each bundle gets a registration that only it can see, so that a component that
 * blocks cannot keep the components of another bundle active. Thread safe.
 */
final class ConditionPublisher implements ListenerHook, FindHook, EventListenerHook {
    /** Service property with the id of the bundle that sees the registration. */
    private static final String AUDIENCE = "quorate.condition.bundle";

    private record Audience(Subscriber subscriber, Set<ListenerInfo> listeners) {}

    private final BundleContext context;
    private final String id;
    private final String[] types;
    private final Duration timeout;
    private final Runnable demandChanged;
    private final Map<BundleContext, Audience> audiences = new HashMap<>();
    private final List<Subscriber> retiring = new ArrayList<>();

    private @Nullable ServiceRegistration<?> hooks;
    private @Nullable Condition condition;
    private boolean closed;

    /**
     * Creates a publisher that is not open yet.
     *
     * @param types the interfaces under which the condition is registered
     * @param timeout how long a bundle's components may take to start or stop
     * @param demandChanged called when {@link #hasDemand} may have changed; must not block
     */
    ConditionPublisher(
            BundleContext context, String id, List<Class<?>> types, Duration timeout, Runnable demandChanged) {
        this.context = context;
        this.id = id;
        this.types = types.stream().map(Class::getName).toArray(String[]::new);
        this.timeout = timeout;
        this.demandChanged = demandChanged;
    }

    /** Starts to look for bundles that track the condition. */
    void open() {
        String[] names = {ListenerHook.class.getName(), FindHook.class.getName(), EventListenerHook.class.getName()};
        hooks = context.registerService(names, this, null);
    }

    /** Sets the service, or withdraws it with null. Does not block. */
    synchronized void set(@Nullable Condition next) {
        if (!Objects.equals(condition, next)) {
            condition = next;
            audiences.values().forEach(audience -> audience.subscriber.set(next));
        }
    }

    synchronized boolean hasDemand() {
        return !audiences.isEmpty();
    }

    /** Returns whether the condition has been withdrawn from all bundles. */
    synchronized boolean isIdle() {
        retiring.removeIf(Subscriber::isIdle);
        return retiring.isEmpty() && audiences.values().stream().allMatch(audience -> audience.subscriber.isIdle());
    }

    /** Withdraws the condition, and waits for that at most the timeout. */
    void close() throws InterruptedException {
        List<Subscriber> pending;
        synchronized (this) {
            closed = true;
            List.copyOf(audiences.keySet()).forEach(this::retire);
            pending = List.copyOf(retiring);
        }
        try {
            long deadline = System.nanoTime() + timeout.toNanos();
            for (var subscriber : pending) {
                subscriber.awaitIdle(deadline);
            }
        } finally {
            Objects.requireNonNull(hooks).unregister();
        }
    }

    @Override
    public void added(Collection<ListenerInfo> listeners) {
        listeners.stream().filter(this::tracksCondition).forEach(listener -> {
            add(listener);
            demandChanged.run();
        });
    }

    private synchronized void add(ListenerInfo listener) {
        if (!closed && !listener.isRemoved()) {
            audiences
                    .computeIfAbsent(listener.getBundleContext(), this::subscribe)
                    .listeners
                    .add(listener);
        }
    }

    private Audience subscribe(BundleContext consumer) {
        var bundle = consumer.getBundle();
        var properties = FrameworkUtil.asDictionary(Map.of(Condition.CONDITION_ID, id, AUDIENCE, bundle.getBundleId()));
        var subscriber =
                new Subscriber(bundle, id, timeout, service -> context.registerService(types, service, properties));
        ConditionStates.add(subscriber);
        subscriber.set(condition);
        return new Audience(subscriber, new HashSet<>());
    }

    @Override
    public void removed(Collection<ListenerInfo> listeners) {
        listeners.stream().filter(this::tracksCondition).forEach(listener -> {
            remove(listener);
            demandChanged.run();
        });
    }

    private synchronized void remove(ListenerInfo listener) {
        var audience = audiences.get(listener.getBundleContext());
        if (audience != null && audience.listeners.remove(listener) && audience.listeners.isEmpty()) {
            retire(listener.getBundleContext());
        }
    }

    private void retire(BundleContext consumer) {
        var subscriber = Objects.requireNonNull(audiences.remove(consumer)).subscriber;
        subscriber.retire();
        retiring.removeIf(Subscriber::isIdle);
        retiring.add(subscriber);
    }

    /** A listener counts if its filter names the condition's id or one of our interfaces, and matches. */
    private boolean tracksCondition(ListenerInfo listener) {
        var filter = listener.getFilter();
        if (filter == null
                || !filter.contains(Condition.CONDITION_ID + "=" + id) && !filter.contains("=org.quorate.condition.")) {
            return false;
        }
        try {
            return FrameworkUtil.createFilter(filter)
                    .matches(Map.of(Constants.OBJECTCLASS, types, Condition.CONDITION_ID, id));
        } catch (InvalidSyntaxException e) {
            throw new AssertionError("the framework has accepted the filter", e);
        }
    }

    @Override
    public void find(
            BundleContext consumer,
            @Nullable String name,
            @Nullable String filter,
            boolean all,
            Collection<ServiceReference<?>> found) {
        found.removeIf(reference -> isHidden(reference, consumer));
    }

    @Override
    public void event(ServiceEvent event, Map<BundleContext, Collection<ListenerInfo>> listeners) {
        if (event.getServiceReference().getProperty(AUDIENCE) != null) {
            listeners.keySet().removeIf(consumer -> isHidden(event.getServiceReference(), consumer));
        }
    }

    private static boolean isHidden(ServiceReference<?> reference, BundleContext consumer) {
        try {
            return reference.getProperty(AUDIENCE) instanceof Long audience
                    && audience != consumer.getBundle().getBundleId();
        } catch (IllegalStateException _) {
            return true; // the consumer has stopped
        }
    }
}

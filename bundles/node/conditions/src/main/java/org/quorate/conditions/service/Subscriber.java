package org.quorate.conditions.service;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.condition.Condition;
import org.quorate.containment.ConditionStates;
import org.quorate.containment.ConditionStates.State;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginQueue;

/**
 * Registers a condition for one bundle. The framework activates and deactivates that bundle's components on the registering thread, so each
 * bundle has a thread of its own.
 */
final class Subscriber implements ConditionStates.Subscription {
    /** Each event applies the latest state, so events may be dropped. */
    private static final int CAPACITY = 1000;

    private final Bundle bundle;
    private final String id;
    private final Function<Condition, ServiceRegistration<?>> register;
    private final PluginQueue queue;

    private @Nullable Condition wanted;
    private @Nullable Condition registered;
    private @Nullable ServiceRegistration<?> registration;
    private boolean activated;
    private boolean retired;

    Subscriber(Bundle bundle, String id, Duration timeout, Function<Condition, ServiceRegistration<?>> register) {
        var origin = new PluginOrigin(
                String.valueOf(bundle.getSymbolicName()), bundle.getVersion().toString(), false);
        this.queue = new PluginQueue(origin, "activation or deactivation for condition " + id, CAPACITY, timeout);
        this.register = register;
        this.bundle = bundle;
        this.id = id;
    }

    /** Registers, replaces or withdraws the condition in the background. */
    void set(@Nullable Condition condition) {
        synchronized (this) {
            wanted = condition;
        }
        refresh();
    }

    @Override
    public void refresh() {
        queue.submit(this::apply, this::apply);
    }

    @Override
    public synchronized State state(Object tracker, String condition) {
        if (!bundle.equals(tracker) || !id.equals(condition)) {
            return State.UNTRACKED;
        }
        if (wanted == null || ConditionStates.isWithheld(bundle)) {
            return State.WAITING;
        }
        return activated && wanted.equals(registered) ? State.ACTIVE : State.ACTIVATING;
    }

    /** Withdraws the condition permanently. */
    void retire() {
        ConditionStates.remove(this);
        synchronized (this) {
            retired = true;
        }
        set(null);
    }

    /** Returns whether no condition is registered, being registered or being withdrawn. */
    synchronized boolean isIdle() {
        return wanted == null && registered == null;
    }

    private void apply() {
        if (isOutdated()) {
            withdraw();
        }
        var next = takeWanted();
        if (next != null) {
            registration = register.apply(next);
            ConditionStates.inspect(bundle);
        }
        synchronized (this) {
            activated = registered != null;
        }
        ConditionStates.changed();
        synchronized (this) {
            if (retired && registered == null) {
                queue.close();
            }
        }
    }

    private synchronized boolean isOutdated() {
        return registered != null && !registered.equals(wanted);
    }

    private void withdraw() {
        try {
            if (registration != null) {
                registration.unregister();
            }
        } catch (IllegalStateException _) {
            // The framework has unregistered it, because this bundle has stopped.
        } finally {
            registration = null;
            synchronized (this) {
                registered = null;
                activated = false;
                notifyAll();
            }
        }
    }

    private synchronized @Nullable Condition takeWanted() {
        if (registered != null || ConditionStates.isWithheld(bundle)) {
            return null;
        }
        registered = wanted;
        return wanted;
    }

    /** Waits until the condition has been withdrawn, or until the deadline. */
    synchronized void awaitIdle(long deadlineNanos) throws InterruptedException {
        for (long left = deadlineNanos - System.nanoTime();
                left > 0 && !isIdle();
                left = deadlineNanos - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}

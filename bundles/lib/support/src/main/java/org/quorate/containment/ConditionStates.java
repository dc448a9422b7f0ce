package org.quorate.containment;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Records which bundles track the conditions {@code leader} and {@code quorate}, for the plugin manager. Bundles are passed as objects,
 * because this library does not depend on the framework. Thread safe.
 */
public final class ConditionStates {
    /** How far a condition applies to one bundle. */
    public enum State {
        /** The bundle does not track the condition. */
        UNTRACKED,
        /** The condition does not hold, or is withheld. */
        WAITING,
        /** The condition holds, and the bundle's components are being activated. */
        ACTIVATING,
        /** The activation has finished, with or without success. */
        ACTIVE
    }

    /** One bundle's subscription to one condition. No method blocks. */
    public interface Subscription {
        /** Returns the state, which is {@code UNTRACKED} for another bundle or condition. */
        State state(Object bundle, String condition);

        /** Registers the condition if it holds and is no longer withheld. */
        void refresh();
    }

    private static final List<Subscription> SUBSCRIPTIONS = new CopyOnWriteArrayList<>();
    private static final List<Runnable> WATCHERS = new CopyOnWriteArrayList<>();
    private static final Set<Object> WITHHELD = ConcurrentHashMap.newKeySet();

    private static volatile Consumer<Object> inspector = _ -> {};

    private ConditionStates() {}

    /** Adds a subscription. */
    public static void add(Subscription subscription) {
        SUBSCRIPTIONS.add(subscription);
    }

    /** Removes a subscription. */
    public static void remove(Subscription subscription) {
        SUBSCRIPTIONS.remove(subscription);
    }

    /** Returns the state of a bundle without blocking. */
    public static State of(Object bundle, String condition) {
        return SUBSCRIPTIONS.stream()
                .map(subscription -> subscription.state(bundle, condition))
                .max(Comparator.naturalOrder())
                .orElse(State.UNTRACKED);
    }

    /** Runs a non-blocking callback when a state may have changed. Returns the action that unsubscribes. */
    public static Runnable watch(Runnable onChange) {
        WATCHERS.add(onChange);
        return () -> WATCHERS.remove(onChange);
    }

    /** Notifies the watchers. */
    public static void changed() {
        WATCHERS.forEach(Runnable::run);
    }

    /** Sets the action that records a bundle's failed components. */
    public static void inspectWith(Consumer<Object> action) {
        inspector = action;
    }

    /** Records a bundle's failed components. Called after their activation, and before the state becomes {@code ACTIVE}. */
    public static void inspect(Object bundle) {
        inspector.accept(bundle);
    }

    /** Keeps the conditions from bundles that have not been started yet, until they are released. */
    public static void withhold(Collection<?> bundles) {
        WITHHELD.addAll(bundles);
    }

    /** Ends {@link #withhold}. */
    public static void release(Collection<?> bundles) {
        if (WITHHELD.removeAll(bundles)) {
            SUBSCRIPTIONS.forEach(Subscription::refresh);
        }
    }

    /** Returns whether no condition may be registered for a bundle. */
    public static boolean isWithheld(Object bundle) {
        return WITHHELD.contains(bundle);
    }
}

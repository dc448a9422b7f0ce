package org.quorate.containment;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A call into a plugin for whose end no caller waits. The health gate uses it to notice a listener that blocks. Thread safe. */
public final class ListenerCall implements AutoCloseable {
    private static final Set<ListenerCall> RUNNING = ConcurrentHashMap.newKeySet();

    private final PluginOrigin origin;
    private final String operation;

    private ListenerCall(PluginOrigin origin, String operation) {
        this.origin = origin;
        this.operation = operation;
    }

    static ListenerCall begin(PluginOrigin origin, String operation) {
        var call = new ListenerCall(origin, operation);
        RUNNING.add(call);
        return call;
    }

    /** Returns the calls that are running in one version of a bundle. */
    public static List<ListenerCall> running(String name, String version) {
        return RUNNING.stream()
                .filter(call ->
                        call.origin.name().equals(name) && call.origin.version().equals(version))
                .toList();
    }

    /** Returns the interface and method. */
    public String operation() {
        return operation;
    }

    /** Returns whether the call has not returned yet. */
    public boolean isRunning() {
        return RUNNING.contains(this);
    }

    @Override
    public void close() {
        RUNNING.remove(this);
    }
}

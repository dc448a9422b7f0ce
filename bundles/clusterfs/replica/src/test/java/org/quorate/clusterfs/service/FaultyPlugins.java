package org.quorate.clusterfs.service;

import java.lang.reflect.Proxy;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;

/** Creates plugins whose methods all have one bug. A proxy class does not count as built in. */
final class FaultyPlugins implements AutoCloseable {
    enum Bug {
        ERROR("threw java.lang.LinkageError"),
        NULL("returned null"),
        BLOCK("did not return within");

        final String description;

        Bug(String description) {
            this.description = description;
        }
    }

    private final Semaphore blocked = new Semaphore(0);

    <T> T create(Class<T> type, Bug bug) {
        var plugin =
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (_, _, _) -> misbehave(bug));
        PluginFaults.clear(PluginOrigin.of(plugin).name());
        return type.cast(plugin);
    }

    private @Nullable Object misbehave(Bug bug) {
        switch (bug) {
            case ERROR -> throw new LinkageError("a bug");
            case BLOCK -> blocked.acquireUninterruptibly();
            case NULL -> {}
        }
        return null;
    }

    /** Waits for a fault of the plugin and returns its description. The test's timeout ends the wait. */
    static String fault(Object plugin) throws InterruptedException {
        var name = PluginOrigin.of(plugin).name();
        while (PluginFaults.last(name).isEmpty()) {
            LockSupport.parkNanos(10_000_000);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return PluginFaults.last(name).orElseThrow().description();
    }

    /** Lets all blocked and later calls return. */
    void unblock() {
        blocked.release(1_000_000);
    }

    @Override
    public void close() {
        unblock();
    }
}

package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;

/** Collects the logged faults of one test's plugins. Their classes are unique to the test, so that tests can run concurrently. */
final class FaultLog extends Handler {
    /** Defines the proxy classes of this test. */
    final ClassLoader loader = new ClassLoader(FaultLog.class.getClassLoader()) {};

    private final Logger logger = Logger.getLogger(PluginFaults.class.getName());
    private final Set<String> prefixes = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<String> faults = new LinkedBlockingQueue<>();

    FaultLog() {
        logger.addHandler(this);
    }

    /** Collects the faults of this plugin from now on. */
    <T> T watch(T plugin) {
        prefixes.add("plugin " + PluginOrigin.of(plugin) + ": ");
        return plugin;
    }

    void assertNext(String text) throws InterruptedException {
        assertThat(faults.poll(60, TimeUnit.SECONDS)).contains("$Proxy", text);
    }

    void assertNone() {
        assertThat(faults).isEmpty();
    }

    @Override
    public void publish(LogRecord logged) {
        if (prefixes.stream().anyMatch(logged.getMessage()::startsWith)) {
            faults.add(logged.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}

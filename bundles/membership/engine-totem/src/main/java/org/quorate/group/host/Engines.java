package org.quorate.group.host;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.totem.service.Executive;

/** The engines that take part in the ring. On the ring thread. */
final class Engines {
    /** A goodbye takes a rotation of the token; for a ring that is only formed, nobody waits long. */
    private static final Duration GOODBYE = Duration.ofSeconds(1);

    /** Lower ids belong to the ring's own services. */
    private static final int MIN_PLUGIN_ID = 4;

    private static final int MAX_ID = 0xFFFF;

    private final RingHost host;
    private final Executive executive;
    private final Map<ServiceEngine, EngineAdapter> adapters = new IdentityHashMap<>();

    Engines(RingHost host, Executive executive) {
        this.host = host;
        this.executive = executive;
    }

    /** Attaches a plugin's engine behind a guard. Returns false if its id is invalid or taken. */
    boolean attachPlugin(ServiceEngine engine, int id, Duration timeout) {
        var origin = PluginOrigin.of(engine);
        boolean taken = adapters.entrySet().stream()
                .anyMatch(other -> other.getValue().id() == id
                        && !PluginOrigin.of(other.getKey()).name().equals(origin.name()));
        if (taken || id < MIN_PLUGIN_ID || id > MAX_ID) {
            PluginFaults.report(
                    origin,
                    "ServiceEngine.serviceId returned " + id + "; it must be an unused id from " + MIN_PLUGIN_ID
                            + " to " + MAX_ID,
                    null);
            return false;
        }
        // After a fault the members stay the same, so no new ring is formed.
        attach(engine, new PluginEngine(engine, id, timeout, () -> host.execute(() -> detach(engine, () -> {}))));
        return true;
    }

    void attach(ServiceEngine engine) {
        attach(engine, engine);
    }

    private void attach(ServiceEngine engine, ServiceEngine called) {
        var adapter = new EngineAdapter(host, called);
        adapters.put(engine, adapter);
        executive.add(adapter);
        adapter.attach();
    }

    /** The ring goes on without the engine once all members have what it says at last. */
    void detach(ServiceEngine engine, Runnable done) {
        var adapter = adapters.get(engine);
        if (adapter == null) {
            done.run();
            return;
        }
        var pending = new AtomicBoolean(true);
        Runnable finish = () -> host.execute(() -> {
            if (adapters.remove(engine, adapter)) {
                executive.remove(adapter);
            }
            if (pending.getAndSet(false)) {
                done.run();
            }
        });
        host.schedule(host.isStarted() ? GOODBYE : Duration.ZERO, finish);
        adapter.detach(finish);
    }

    /** One after the other. */
    void detachAll(Runnable done) {
        detachAll(List.copyOf(adapters.keySet()), done);
    }

    private void detachAll(List<ServiceEngine> leaving, Runnable done) {
        if (leaving.isEmpty()) {
            done.run();
        } else {
            detach(leaving.getFirst(), () -> detachAll(leaving.subList(1, leaving.size()), done));
        }
    }
}

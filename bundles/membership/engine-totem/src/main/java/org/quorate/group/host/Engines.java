package org.quorate.group.host;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.totem.service.Executive;

/** The engines that take part in the ring. On the ring thread. */
final class Engines {
    /** A goodbye takes a rotation of the token; for a ring that is only formed, nobody waits long. */
    private static final Duration GOODBYE = Duration.ofSeconds(1);

    private final RingHost host;
    private final Executive executive;
    private final Map<ServiceEngine, EngineAdapter> adapters = new HashMap<>();

    Engines(RingHost host, Executive executive) {
        this.host = host;
        this.executive = executive;
    }

    void attach(ServiceEngine engine) {
        var adapter = new EngineAdapter(host, engine);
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
        Runnable finish = () -> host.execute(() -> {
            if (adapters.remove(engine, adapter)) {
                executive.remove(adapter);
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

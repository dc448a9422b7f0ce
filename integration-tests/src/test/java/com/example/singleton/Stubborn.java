package com.example.singleton;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Semaphore;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.condition.ClusterSingleton;
import org.quorate.node.NodeHome;

/** A singleton that depends on nothing but the annotation, and whose deactivation never returns. */
@Component
@ClusterSingleton
public final class Stubborn {
    @Activate
    public Stubborn(@Reference NodeHome home) throws IOException {
        Files.writeString(home.root().resolve("stubborn"), "");
    }

    @Deactivate
    void stop() {
        new Semaphore(0).acquireUninterruptibly();
    }
}

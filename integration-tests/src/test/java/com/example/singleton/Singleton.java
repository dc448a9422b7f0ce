package com.example.singleton;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.condition.ClusterSingleton;
import org.quorate.condition.Leadership;
import org.quorate.node.NodeHome;

/** Keeps its fencing token in the file {@code singleton} of the node's home while it is active. */
@Component
@ClusterSingleton
public final class Singleton {
    private final Path file;

    @Activate
    public Singleton(@Reference NodeHome home, @Reference Leadership leadership) throws IOException {
        file = Files.writeString(
                home.root().resolve("singleton"), leadership.fencingToken() + " " + leadership.isHeld());
    }

    @Deactivate
    void stop() throws IOException {
        Files.delete(file);
    }
}

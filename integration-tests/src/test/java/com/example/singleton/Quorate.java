package com.example.singleton;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.condition.WhileQuorate;
import org.quorate.node.NodeHome;

/** Keeps the file {@code quorate} in the node's home while it is active. */
@Component
@WhileQuorate
public final class Quorate {
    private final Path file;

    @Activate
    public Quorate(@Reference NodeHome home) throws IOException {
        file = Files.writeString(home.root().resolve("quorate"), "");
    }

    @Deactivate
    void stop() throws IOException {
        Files.delete(file);
    }
}

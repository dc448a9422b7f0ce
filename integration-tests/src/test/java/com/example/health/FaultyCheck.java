package com.example.health;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeHome;
import org.quorate.spi.health.HealthCheck;

/** A health check that reports one finding, and then throws an error once the file {@code break} exists in the home directory. */
@Component(property = HealthCheck.NAME + "=example")
public final class FaultyCheck implements HealthCheck {
    private final Path trigger;

    @Activate
    public FaultyCheck(@Reference NodeHome home) {
        trigger = home.root().resolve("break");
    }

    @Override
    public List<Finding> check() {
        if (Files.exists(trigger)) {
            throw new NoClassDefFoundError("com/example/Missing");
        }
        return List.of(Finding.ofNode(Severity.WARNING, "the backup is old", "run the backup"));
    }
}

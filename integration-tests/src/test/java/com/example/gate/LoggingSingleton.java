package com.example.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.condition.ClusterSingleton;
import org.quorate.condition.Leadership;
import org.quorate.health.Finding;
import org.quorate.spi.health.HealthCheck;

/** A singleton with a service. It logs to the file in the header {@code Journal}, and throws if the header {@code Broken} is set. */
@Component(immediate = true, property = HealthCheck.NAME + "=singleton")
@ClusterSingleton
public final class LoggingSingleton implements HealthCheck {
    private final Path journal;
    private final String name;

    @Activate
    public LoggingSingleton(BundleContext context, @Reference Leadership leadership) throws IOException {
        var headers = context.getBundle().getHeaders();
        if (headers.get("Broken") != null) {
            throw new IllegalStateException("broken on purpose");
        }
        journal = Path.of(headers.get("Journal"));
        name = context.getBundle().getVersion().getMajor() + " token " + leadership.fencingToken();
        log("start");
    }

    @Deactivate
    void stop() throws IOException {
        log("stop");
    }

    private void log(String event) throws IOException {
        Files.writeString(journal, event + " " + name + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public List<Finding> check() {
        return List.of();
    }
}

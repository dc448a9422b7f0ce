package com.example.leaks;

import java.util.Timer;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/** A component that restarts for new settings, and whose thread shows each instance that was not deactivated. */
@Component(service = Timed.class, immediate = true, configurationPid = "com.example.timed")
public final class Timed {
    private final Timer timer = new Timer("example-timer", true);

    @Deactivate
    void close() {
        timer.cancel();
    }
}

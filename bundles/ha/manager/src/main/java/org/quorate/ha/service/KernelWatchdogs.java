package org.quorate.ha.service;

import java.nio.file.Path;
import java.time.Duration;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.watchdog.Watchdog;
import org.quorate.spi.watchdog.WatchdogProvider;

/** Offers the kernel's watchdogs to other bundles. Its ranking keeps HA on its built-in provider. */
@Component(property = {WatchdogProvider.TYPE + "=kernel", "service.ranking:Integer=-1"})
public final class KernelWatchdogs implements WatchdogProvider {
    @Override
    public Watchdog watchdog(String device, Duration defaultTimeout) {
        return new KernelWatchdog(Path.of(device), defaultTimeout);
    }
}

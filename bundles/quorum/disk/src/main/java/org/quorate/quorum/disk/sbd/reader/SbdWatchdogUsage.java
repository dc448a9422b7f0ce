package org.quorate.quorum.disk.sbd.reader;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.containment.ExtensionUsage;
import org.quorate.spi.watchdog.WatchdogProvider;

/** Lists the type of watchdog that the settings of SBD select. */
@Component(configurationPid = "org.quorate.sbd")
public final class SbdWatchdogUsage implements ExtensionUsage {
    private final Map<String, ?> settings;

    /** Called by the component runtime. */
    @Activate
    public SbdWatchdogUsage(Map<String, ?> settings) {
        this.settings = settings;
    }

    @Override
    public List<Use> uses() {
        var watchdog = Objects.toString(settings.get("watchdog"), "");
        var type = Watchdogs.type(watchdog);
        return watchdog.isBlank()
                        || Objects.toString(settings.get("device"), "").isBlank()
                ? List.of()
                : List.of(new Use(
                                WatchdogProvider.class,
                                WatchdogProvider.TYPE,
                                type,
                                "org.quorate.sbd: the setting 'watchdog' uses the type " + type,
                                "select another watchdog with 'quorate settings set'")
                        .tested(provider -> {
                            var _ = ((WatchdogProvider) provider)
                                    .watchdog(
                                            watchdog.substring(watchdog.startsWith(type + ":") ? type.length() + 1 : 0),
                                            Duration.ofSeconds(1))
                                    .timeout();
                            return Optional.empty();
                        }));
    }
}

package org.quorate.ha.service;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.containment.ExtensionUsage;
import org.quorate.spi.watchdog.WatchdogProvider;

/** Lists the type of watchdog that the settings of HA select. */
@Component(configurationPid = "org.quorate.ha")
public final class WatchdogUsage implements ExtensionUsage {
    private final Map<String, ?> settings;

    /** Called by the component runtime. */
    @Activate
    public WatchdogUsage(Map<String, ?> settings) {
        this.settings = settings;
    }

    @Override
    public List<Use> uses() {
        var watchdog = Objects.toString(settings.get("watchdog"), "");
        var type = SelectedWatchdog.type(watchdog);
        return watchdog.isBlank()
                ? List.of()
                : List.of(new Use(
                                WatchdogProvider.class,
                                WatchdogProvider.TYPE,
                                type,
                                "org.quorate.ha: the setting 'watchdog' uses the type " + type,
                                "select another watchdog with 'quorate settings set'")
                        .tested(provider -> SelectedWatchdog.test((WatchdogProvider) provider, watchdog)));
    }
}

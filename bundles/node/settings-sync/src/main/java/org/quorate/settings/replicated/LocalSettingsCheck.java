package org.quorate.settings.replicated;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.mode.PassiveMode;
import org.quorate.spi.health.HealthCheck;

/** Reports the launcher's warnings about {@code etc/quorate.json}, as the file was when the node started. */
@Component(property = HealthCheck.NAME + "=settings")
public final class LocalSettingsCheck implements HealthCheck {
    /** For each warning a line with the unknown PID or nothing, the message and the remedy, separated by tabs. */
    private static final String WARNINGS = "quorate.settings.warnings";

    private final BundleContext context;

    /** Called by the component runtime. */
    @Activate
    public LocalSettingsCheck(BundleContext context) {
        this.context = context;
    }

    @Override
    public List<Finding> check() {
        if (PassiveMode.omitsRefusedSettings()) {
            return List.of(Finding.ofNode(
                    Severity.WARNING,
                    PassiveMode.REFUSED_SETTINGS,
                    "correct the error that 'journalctl -u quorate' shows, and run 'systemctl restart quorate'"));
        }
        return findings(Objects.requireNonNullElse(context.getProperty(WARNINGS), ""), this::isUsedByPlugin);
    }

    static List<Finding> findings(String warnings, Predicate<String> used) {
        return warnings.lines()
                .map(line -> line.split("\t", 3))
                .filter(fields -> fields[0].isEmpty() || !used.test(fields[0]))
                .map(fields -> Finding.ofNode(Severity.WARNING, fields[1], fields[2] + ", then restart the node"))
                .toList();
    }

    /** Recognizes a plugin that was installed after the start, by its symbolic name or by a service that has the PID. */
    private boolean isUsedByPlugin(String pid) {
        for (var bundle : context.getBundles()) {
            var name = String.valueOf(bundle.getSymbolicName());
            if (!name.startsWith("org.quorate.") && (pid.split("~", 2)[0] + ".").startsWith(name + ".")) {
                return true;
            }
            var services = bundle.getLocation().startsWith("plugin:") ? bundle.getRegisteredServices() : null;
            if (services != null
                    && Arrays.stream(services)
                            .anyMatch(service -> pid.equals(service.getProperty(Constants.SERVICE_PID)))) {
                return true;
            }
        }
        return false;
    }
}

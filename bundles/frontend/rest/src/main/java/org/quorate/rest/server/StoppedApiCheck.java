package org.quorate.rest.server;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;

/** Reports an API that the operator has stopped. */
@Component(property = HealthCheck.NAME + "=api")
public final class StoppedApiCheck implements HealthCheck {
    private final HttpsSettings settings;

    /** Creates the check. */
    @Activate
    public StoppedApiCheck(@Reference HttpsSettings settings) {
        this.settings = settings;
    }

    @Override
    public List<Finding> check() {
        return settings.isStopped()
                ? List.of(Finding.ofNode(
                        Severity.WARNING,
                        "the REST API and the web console are stopped",
                        "run 'systemctl start pveproxy' or 'quorate rest start' on that node"))
                : List.of();
    }
}

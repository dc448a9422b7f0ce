package org.quorate.spi.health;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.health.Finding;

/**
 * A check for {@code quorate doctor}, the console and the health endpoints. Register it as a service:
 *
 * <pre>{@code @Component(property = {HealthCheck.NAME + "=backup", HealthCheck.TAGS + "=" + Health.READY})}</pre>
 */
@ConsumerType
public interface HealthCheck {
    /** The service property with the name of the check: lowercase letters, digits and hyphens. Required. */
    String NAME = "quorate.health.name";

    /** The service property with the tags {@code live} and {@code ready}, as one string or several. Optional. */
    String TAGS = "quorate.health.tags";

    /**
     * Returns what is wrong now, or an empty list. Called every few seconds, so it should read only memory or small local files. A call
     * that throws, returns null or takes more than 2 s is reported as a finding.
     */
    List<Finding> check();
}

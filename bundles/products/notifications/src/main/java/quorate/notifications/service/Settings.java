package quorate.notifications.service;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The settings of the product. */
@ObjectClassDefinition(name = "Notifications", pid = Settings.PID)
public @interface Settings {
    String PID = "quorate.notifications";

    @AttributeDefinition(
            name = "Settling time",
            description = "Seconds without a related event after which an incident is reported.",
            min = "3",
            max = "600")
    int settle_seconds() default 15;

    @AttributeDefinition(
            name = "Duration of a finding",
            description = "Seconds for which a finding of 'quorate doctor' must last before it is reported.",
            min = "0",
            max = "86400")
    int finding_seconds() default 120;

    @AttributeDefinition(
            name = "Rate limit",
            description = "Maximum number of messages for one target within rate.seconds.",
            min = "1",
            max = "1000")
    int rate_messages() default 10;

    @AttributeDefinition(
            name = "Period of the rate limit",
            description = "Seconds to which rate.messages applies.",
            min = "1",
            max = "86400")
    int rate_seconds() default 600;
}

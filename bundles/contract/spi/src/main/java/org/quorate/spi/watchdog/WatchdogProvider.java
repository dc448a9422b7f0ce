package org.quorate.spi.watchdog;

import java.io.IOException;
import java.time.Duration;
import org.osgi.annotation.versioning.ConsumerType;

/** Gives access to one type of watchdog. Stopping the provider's bundle must not stop a running watchdog. */
@ConsumerType
public interface WatchdogProvider {
    /**
     * Service property that names the type. The HA setting {@code watchdog=TYPE:DEVICE} selects the provider with the
     * highest ranking of that type. A plain path selects the built-in type {@code kernel}.
     */
    String TYPE = "watchdog.type";

    /**
     * Returns a handle for a device without starting or stopping it.
     *
     * @param device the text after the colon in the setting; may be empty
     * @param defaultTimeout the setting {@code watchdog.seconds}, for a device that does not report its timeout
     * @throws IOException if the device name is invalid
     */
    Watchdog watchdog(String device, Duration defaultTimeout) throws IOException;
}

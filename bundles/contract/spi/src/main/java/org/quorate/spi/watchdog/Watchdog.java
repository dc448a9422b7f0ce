package org.quorate.spi.watchdog;

import java.io.IOException;
import java.time.Duration;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A device that, once started, resets this machine unless it is fed. It keeps running if the node process stalls or dies.
 *
 * <p>Calls are serialised, may come from different threads, and must return within one second. Each method reports a
 * device failure with an {@link IOException} whose message is for the operator.
 */
@ConsumerType
public interface Watchdog {
    /**
     * Returns the maximum time from the last {@link #start} or {@link #feed} to the reset, without starting the device.
     *
     * @throws IOException if the device cannot be used
     */
    Duration timeout() throws IOException;

    /** Starts the device and returns once it is running. Takes over a device that is already running. */
    void start() throws IOException;

    /** Restarts the timeout. Called about once a second. Nothing else may feed the device. */
    void feed() throws IOException;

    /** Stops the device, even if another process or handle started it. Does nothing if it is not running. */
    void stop() throws IOException;
}

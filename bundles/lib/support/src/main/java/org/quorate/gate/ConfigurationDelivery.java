package org.quorate.gate;

import java.time.Duration;

/** Follows the delivery of configurations to components, which is asynchronous. A service of the node runtime. Thread safe. */
public interface ConfigurationDelivery {
    /** Returns true when the components have received all earlier changes and bundle defaults, or false after the timeout. */
    boolean await(Duration timeout) throws InterruptedException;

    /** Interrupts a component that blocks the delivery, and continues with the next change. */
    void abandon();
}

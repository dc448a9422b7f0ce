package org.quorate.rest.server;

import java.time.Duration;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.cm.ManagedService;

/**
 * Waits for pending configuration updates. Configuration Admin calls all managed services on one thread, in order, and calls each new one
 * once. When that call arrives, the earlier updates have been processed, successfully or not.
 */
final class ConfigurationDelivery {
    private ConfigurationDelivery() {}

    /** Returns whether all earlier updates were processed within the timeout. */
    static boolean await(BundleContext context, Duration timeout) throws InterruptedException {
        var called = new CountDownLatch(1);
        var marker = context.registerService(
                ManagedService.class,
                _ -> called.countDown(),
                new Hashtable<>(Map.of(Constants.SERVICE_PID, ConfigurationDelivery.class.getName())));
        try {
            return called.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            marker.unregister();
        }
    }
}

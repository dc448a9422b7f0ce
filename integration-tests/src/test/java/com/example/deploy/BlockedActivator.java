package com.example.deploy;

import java.util.concurrent.Semaphore;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Never returns from its start, even if it is interrupted. */
public final class BlockedActivator implements BundleActivator {
    @Override
    public void start(BundleContext context) {
        new Semaphore(0).acquireUninterruptibly();
    }

    @Override
    public void stop(BundleContext context) {}
}

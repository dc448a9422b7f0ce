package org.quorate.bench;

import org.apache.felix.service.command.Converter;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/**
 * Registers the result converter once the bundle is in use. The converter must not be a component: Gogo fetches every
 * converter at once, which would activate this lazy bundle on every node.
 */
public final class BenchActivator implements BundleActivator {
    @Override
    public void start(BundleContext context) {
        context.registerService(Converter.class, new BenchConverter(), null);
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the converter.
    }
}

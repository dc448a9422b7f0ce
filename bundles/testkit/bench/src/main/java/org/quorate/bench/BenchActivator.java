package org.quorate.bench;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.felix.service.command.Converter;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.quorate.threads.Supervised;

/**
 * Registers the result converter once the bundle is in use. The converter must not be a component: Gogo fetches every
 * converter at once, which would activate this lazy bundle on every node.
 */
public final class BenchActivator implements BundleActivator {
    private static final int START_TIMEOUT_SECONDS = 30;

    /**
     * Starts the bundle on a separate thread and waits for it. Activation by class loading would run on the thread of the
     * command, and Gogo would mix whatever bundle listeners print into the command's output.
     */
    static void startOnDemand(Bundle bundle) throws InterruptedException, ExecutionException, TimeoutException {
        var task = new FutureTask<>(() -> {
            bundle.start(Bundle.START_TRANSIENT);
            return bundle;
        });
        Thread.ofPlatform()
                .name("quorate-bench-start")
                .inheritInheritableThreadLocals(false)
                .start(Supervised.logged(task));
        task.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void start(BundleContext context) {
        context.registerService(Converter.class, new BenchConverter(), null);
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the converter.
    }
}

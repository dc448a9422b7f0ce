package org.quorate.node.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.osgi.annotation.bundle.Capability;
import org.osgi.annotation.bundle.Header;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.quorate.containment.PluginOrigin;
import org.quorate.node.FatalErrors;
import org.quorate.node.Handovers;
import org.quorate.node.NodeProcess;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.threads.Supervised;

/**
 * Registers {@link NodeLifecycle}, {@link FatalErrors}, {@link NodeProcess} and {@link Handovers}. An activator and not a component: the way out must work when Declarative Services do
 * not.
 */
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"org.quorate.node.FatalErrors\"")
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"org.quorate.node.NodeProcess\"")
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"org.quorate.node.Handovers\"")
@Capability(
        namespace = "osgi.service",
        attribute = "objectClass:List<String>=\"org.quorate.node.lifecycle.NodeLifecycle\"")
@Header(name = Constants.BUNDLE_ACTIVATOR, value = "${@class}")
public final class NodeRuntime implements BundleActivator {
    private Runnable releaseHandovers = () -> {};

    @Override
    public void start(BundleContext context) {
        var framework = context.getBundle(0);
        var lifecycle = NodeLifecycle.current();
        context.registerService(NodeLifecycle.class, lifecycle, null);
        var exit = new NodeExit(framework, lifecycle);
        Supervised.stopNodeWith(exit);
        var origins = new BundleOrigins(context.getProperty("quorate.distribution"));
        PluginOrigin.resolveWith(origins::of, origins::isBuiltIn);
        context.addBundleListener(origins);
        context.registerService(FatalErrors.class, exit, null);
        context.registerService(NodeProcess.class, new LaunchedProcess(context, lifecycle), null);
        new LauncherProbes(context).register();
        new ConfigurationRelay(context).register();
        var handovers = new KeptHandovers(
                () -> framework.getState() == Bundle.STOPPING,
                time -> CompletableFuture.delayedExecutor(
                        time.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread));
        releaseHandovers = handovers::close;
        context.registerService(Handovers.class, handovers, null);
    }

    @Override
    public void stop(BundleContext context) {
        releaseHandovers.run(); // the framework takes the services back
    }
}

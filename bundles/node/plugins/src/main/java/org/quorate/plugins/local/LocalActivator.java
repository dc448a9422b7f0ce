package org.quorate.plugins.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.bundle.Capability;
import org.osgi.annotation.bundle.Header;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.quorate.gate.HealthGate;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.demand.NodeStart;

/**
 * Registers {@link LocalPlugins}. This is an activator and not a component, because the launcher starts it before all other bundles, so
 * that built-in bundles can be replaced before they run.
 */
@Capability(
        namespace = "osgi.service",
        attribute = "objectClass:List<String>=\"org.quorate.plugins.local.LocalPlugins\"")
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"org.quorate.gate.HealthGate\"")
@Header(name = Constants.BUNDLE_ACTIVATOR, value = "${@class}")
public final class LocalActivator implements BundleActivator {
    /** Service property of the steps that the launcher calls. They have JDK types, because the launcher shares no others with bundles. */
    private static final String STEP = "quorate.boot.step";

    private @Nullable PluginManager running;

    @Override
    public void start(BundleContext context) throws IOException {
        var home = Path.of(Objects.requireNonNull(
                context.getProperty("quorate.home"), "quorate.home is not set; the launcher sets it"));
        boolean safeMode = Boolean.parseBoolean(context.getProperty("quorate.safe.mode"));
        var manager = new PluginManager(new Deployer(context, home, safeMode), safeMode);
        running = manager;
        context.registerService(LocalPlugins.class, manager, null);
        context.registerService(HealthGate.class, manager, null);
        context.registerService(NodeFeatures.Listener.class, manager::bundleChanged, null);

        if (NodeStart.awaitsPlugins()) {
            step(context, "installed", _ -> manager.duringBoot(Deployer::builtInsInstalled));
            step(context, "starting", bundle -> manager.duringBoot(deployer -> deployer.beforeStarting(bundle)));
            step(context, "started", _ -> manager.start());
        } else {
            manager.start();
        }
    }

    private static void step(BundleContext context, String name, Consumer<Bundle> step) {
        context.registerService(Consumer.class.getName(), step, FrameworkUtil.asDictionary(Map.of(STEP, name)));
    }

    @Override
    public void stop(BundleContext context) throws InterruptedException {
        if (running != null) {
            running.close(context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION).getState() == Bundle.STOPPING);
        }
    }
}

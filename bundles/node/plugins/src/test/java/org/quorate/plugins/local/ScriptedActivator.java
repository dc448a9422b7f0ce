package org.quorate.plugins.local;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.quorate.containment.PluginFaults;

/** The activator of all test bundles. It records its calls and does what the header {@code Script} says. */
public final class ScriptedActivator implements BundleActivator {
    static final List<String> CALLS = new CopyOnWriteArrayList<>();
    static final Semaphore UNBLOCK = new Semaphore(0);

    @Override
    public void start(BundleContext context) {
        var bundle = context.getBundle();
        CALLS.add("start " + Bundles.describe(bundle));
        switch (String.valueOf(bundle.getHeaders().get("Script"))) {
            case "throw" -> throw new AssertionError("scripted failure");
            case "block" -> UNBLOCK.acquireUninterruptibly();
            case "fault" -> PluginFaults.report(Lifecycle.origin(bundle), "scripted fault", null);
            case "serve" -> context.registerService(ScriptedActivator.class, this, null);
            default -> {}
        }
    }

    @Override
    public void stop(BundleContext context) {
        CALLS.add("stop " + Bundles.describe(context.getBundle()));
    }
}

package org.quorate.launcher;

import java.util.function.Consumer;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/** Notifies the plugin manager of the steps of the start, so that it can replace built-in bundles before they run. */
final class PluginBoot {
    /** The symbolic name of the plugin manager. */
    static final String MANAGER = "org.quorate.plugins";

    private final BundleContext framework;

    PluginBoot(BundleContext framework) {
        this.framework = framework;
    }

    /** Built-in bundles have been installed. Those that the manager replaces are uninstalled when this returns. */
    void installed() {
        step("installed", framework.getBundle());
    }

    /** It is a built-in bundle's turn to start. The manager starts its replacement, if there is one. */
    void starting(Bundle bundle) {
        step("starting", bundle);
    }

    /** All built-in bundles have been started. The manager starts the other plugins in the background. */
    void started() {
        step("started", framework.getBundle());
    }

    @SuppressWarnings("unchecked") // the type is agreed with the manager's activator
    private void step(String name, Bundle bundle) {
        try {
            var references =
                    framework.getServiceReferences(Consumer.class.getName(), "(quorate.boot.step=" + name + ")");
            for (var reference : references == null ? new ServiceReference<?>[0] : references) {
                var step = (Consumer<Bundle>) framework.getService(reference);
                if (step != null) {
                    step.accept(bundle);
                }
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(name, e);
        }
    }
}

package org.quorate.launcher;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.osgi.framework.Bundle;
import org.osgi.framework.InvalidSyntaxException;
import org.quorate.node.lifecycle.NodeLifecycle;

/**
 * Reads the state of a node from services of its bundles. They have JDK types, because the launcher does not share
 * classes with bundles.
 *
 * @param mounts whether the node was started with {@code --mount}
 */
record FrameworkProbe(Bundle framework, boolean mounts) implements NodeProbe {
    @Override
    public boolean isStopping() {
        return framework.getState() != Bundle.ACTIVE;
    }

    @Override
    public boolean responds() {
        return service(BooleanSupplier.class, "liveness")
                .map(BooleanSupplier::getAsBoolean)
                .orElse(true);
    }

    @Override
    public boolean lacksMount() {
        return mounts && !NodeLifecycle.current().isMounted();
    }

    @Override
    public String status() {
        return service(Supplier.class, "status")
                .map(status -> String.valueOf(status.get()))
                .orElse("running");
    }

    @Override
    public String stopWarning() {
        return service(Supplier.class, "stop-warning")
                .map(warning -> String.valueOf(warning.get()))
                .orElse("");
    }

    /** Returns empty while the bundle is being replaced. */
    private <T> Optional<T> service(Class<T> type, String name) {
        var context = framework.getBundleContext();
        try {
            return context == null
                    ? Optional.empty()
                    : context.getServiceReferences(type, "(quorate.probe=" + name + ")").stream()
                            .findFirst()
                            .map(context::getService);
        } catch (IllegalStateException _) {
            return Optional.empty(); // the framework has just stopped
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(name, e);
        }
    }
}

package org.quorate.plugins.local;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.osgi.framework.BundleContext;
import org.quorate.node.mode.FeatureUsage;

/** The class of all test components. It records its activation and deactivation. */
public final class ScriptedComponent implements Runnable, Cloneable, FeatureUsage {
    static final List<String> CALLS = new CopyOnWriteArrayList<>();

    /** Runs in each constructor with the name and version of the bundle, and may throw. */
    static volatile Consumer<String> onActivation = _ -> {};

    private final String bundle;

    public ScriptedComponent(BundleContext context) {
        bundle = Bundles.describe(context.getBundle());
        onActivation.accept(bundle);
        CALLS.add("start " + bundle);
    }

    void deactivate() {
        CALLS.add("stop " + bundle);
    }

    @Override
    public void run() {}

    @Override
    public Optional<String> reason() {
        return Optional.empty();
    }
}

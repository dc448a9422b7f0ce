package org.quorate.console;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.panel.Panel;
import org.quorate.panel.Panels;

/** Tracks the panels of the active bundles. An invalid panel is a fault of its plugin, so a rollout of that plugin fails. */
@Component(
        immediate = true,
        service = {PluginPanels.class, Panels.class})
public final class PluginPanels implements Panels {
    private final Map<Long, PanelFiles> byBundle = new ConcurrentHashMap<>();
    private final SynchronousBundleListener listener = event -> refresh(event.getBundle());
    private final BundleContext context;

    /** Reads the panels of the bundles that are already active. */
    @Activate
    public PluginPanels(BundleContext context) {
        this.context = context;
        context.addBundleListener(listener);
        for (var bundle : context.getBundles()) {
            refresh(bundle);
        }
    }

    @Deactivate
    void stop() {
        context.removeBundleListener(listener);
    }

    private synchronized void refresh(Bundle bundle) {
        byBundle.remove(bundle.getBundleId());
        if (bundle.getState() != Bundle.ACTIVE) {
            return;
        }
        try {
            PanelFiles.of(bundle).ifPresent(panel -> byBundle.put(bundle.getBundleId(), panel));
        } catch (IOException e) {
            var origin = PluginOrigin.ofBundle(
                    String.valueOf(bundle.getSymbolicName()),
                    bundle.getVersion().toString());
            PluginFaults.report(origin, "the console panel is not served: " + e.getMessage(), null);
        } catch (IllegalStateException _) {
            // The bundle was uninstalled while this component started.
        }
    }

    @Override
    public List<Panel> list() {
        return byBundle.values().stream()
                .map(PanelFiles::panel)
                .sorted(Comparator.comparing(Panel::title).thenComparing(Panel::plugin))
                .toList();
    }

    /** Returns the content of a panel's file by its URL path. */
    Optional<byte[]> file(String path) {
        return byBundle.values().stream()
                .flatMap(panel -> panel.file(path).stream())
                .findAny();
    }
}

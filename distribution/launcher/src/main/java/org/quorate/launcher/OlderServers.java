package org.quorate.launcher;

import java.util.Map;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.SynchronousBundleListener;
import org.quorate.node.lifecycle.ClientEndpoints;
import org.quorate.node.lifecycle.ClientEndpoints.Kind;

/** Frees an endpoint before a bundle of release 0.3.0 or earlier starts, because such a bundle opens its own. Thread safe. */
final class OlderServers implements SynchronousBundleListener {
    private static final Map<String, Kind> SERVERS =
            Map.of("org.quorate.clusterfs.fuse", Kind.MOUNT, "org.quorate.ipc.pve2", Kind.SOCKET);

    private final HeldEndpoints endpoints;

    OlderServers(HeldEndpoints endpoints) {
        this.endpoints = endpoints;
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        var kind = SERVERS.get(String.valueOf(event.getBundle().getSymbolicName()));
        if (kind != null && event.getType() == BundleEvent.STARTING) {
            var imports = String.valueOf(event.getBundle().getHeaders("").get(Constants.IMPORT_PACKAGE));
            if (!imports.contains(ClientEndpoints.class.getPackageName())) {
                endpoints.cede(kind);
            }
        }
    }
}

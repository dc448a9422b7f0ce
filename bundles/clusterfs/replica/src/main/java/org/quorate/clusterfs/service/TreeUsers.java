package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Releases the locks and watches of a bundle when it has stopped. Releasing the service is not enough: a bundle also does that when the
 * file system is replaced, and may then still be working under its lock.
 */
@Component(service = TreeUsers.class)
public final class TreeUsers implements SynchronousBundleListener {
    private static final System.Logger LOG = System.getLogger(TreeUsers.class.getName());

    private final BundleContext context;
    private final ClusterTreeService tree;
    private final Map<Bundle, Holdings> holdings = new ConcurrentHashMap<>();

    /** Created by the component runtime. */
    @Activate
    public TreeUsers(BundleContext context, @Reference ClusterTreeService tree) {
        this.context = context;
        this.tree = tree;
        context.addBundleListener(this);
    }

    @Deactivate
    void close() {
        context.removeBundleListener(this);
    }

    ClusterTreeService tree() {
        return tree;
    }

    Holdings holdings(Bundle user) {
        return holdings.computeIfAbsent(user, _ -> new Holdings());
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED && holdings.remove(event.getBundle()) instanceof Holdings left) {
            for (var path : left.release()) {
                LOG.log(
                        Level.INFO,
                        "clusterfs: releasing the lock {0}, because bundle {1} has stopped",
                        path,
                        event.getBundle().getSymbolicName());
            }
        }
    }
}

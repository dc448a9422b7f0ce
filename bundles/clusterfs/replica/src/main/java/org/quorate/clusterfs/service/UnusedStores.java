package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;

/** Logs each store that outranks the one in use. The file system does not switch, because the other store lacks its data. Thread safe. */
final class UnusedStores {
    private static final System.Logger LOG = System.getLogger(UnusedStores.class.getName());

    private final @Nullable Bundle self = FrameworkUtil.getBundle(UnusedStores.class);
    private final Set<ServiceReference<?>> unchecked = new HashSet<>();
    private @Nullable ServiceReference<?> used;

    synchronized void add(ServiceReference<?> store) {
        var users = store.getUsingBundles();
        if (users != null && Arrays.asList(users).contains(self)) {
            used = store;
        } else {
            unchecked.add(store);
        }
        if (used != null) {
            for (var other : unchecked) {
                if (other.compareTo(used) > 0) {
                    LOG.log(
                            Level.WARNING,
                            "clusterfs: the store of {0} has a higher ranking but is not used, because the file system has already"
                                    + " opened the store of {1}; to switch, remove {1} and restart the node. No data is copied",
                            name(other),
                            name(used));
                }
            }
            unchecked.clear();
        }
    }

    synchronized void remove(ServiceReference<?> store) {
        unchecked.remove(store);
    }

    private static String name(ServiceReference<?> store) {
        var bundle = store.getBundle();
        return bundle == null ? "a stopped bundle" : bundle.getSymbolicName();
    }
}

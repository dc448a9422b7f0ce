package org.quorate.clusterfs.service;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.containment.ExtensionUsage;
import org.quorate.spi.store.TreeStore;

/** Lists the store that holds the replica. Another bundle's store cannot replace it, because no data is copied. */
@Component
public final class StoreUsage implements ExtensionUsage {
    private final BundleContext context;

    /** Called by the component runtime. */
    @Activate
    public StoreUsage(BundleContext context) {
        this.context = context;
    }

    @Override
    public List<Use> uses() {
        return Stream.ofNullable(context.getBundle().getServicesInUse())
                .flatMap(Arrays::stream)
                .filter(service -> service.getProperty(Constants.OBJECTCLASS) instanceof String[] types
                        && List.of(types).contains(TreeStore.class.getName()))
                .flatMap(service -> Stream.ofNullable(service.getBundle()))
                .map(Bundle::getSymbolicName)
                .map(name -> new Use(
                        TreeStore.class,
                        BUNDLE,
                        name,
                        "the cluster file system uses the store of " + name,
                        "restart the node with another store"))
                .toList();
    }
}

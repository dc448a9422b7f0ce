package org.quorate.inventory.service;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestEntry;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;

/** Provides the inventory, from the current {@link ClusterView} and measurements. */
@Component(service = Inventory.class)
public final class ClusterInventory implements Inventory {
    private final NodeDirectory nodes;

    private final ClusterStatus status;
    private final ClusterTree tree;

    /** Creates the service. */
    @Activate
    public ClusterInventory(
            @Reference NodeDirectory nodes, @Reference ClusterStatus status, @Reference ClusterTree tree) {

        this.nodes = nodes;

        this.status = status;
        this.tree = tree;
    }

    private ResourceReader reader() {
        var online = new TreeMap<String, Boolean>();
        nodes.nodes().forEach(node -> online.put(node.name(), node.online()));
        return new ResourceReader(ClusterView.of(tree), new Measurements(status::measurement), online);
    }

    @Override
    public List<Guest> guests(Caller caller) {
        return reader().guests(caller, _ -> true);
    }

    @Override
    public List<Guest> guestsOn(String node, Caller caller) {
        return reader().guests(caller, guest -> guest.node().equals(node));
    }

    @Override
    public Optional<Guest> guest(long id) {
        return reader().guest(id);
    }

    @Override
    public List<Storage> storages(Caller caller) {
        return reader().storages(caller);
    }

    @Override
    public List<Zone> zones(Caller caller) {
        return reader().zones(caller);
    }

    @Override
    public List<String> pools(Caller caller) {
        return reader().pools(caller);
    }

    @Override
    public Set<Long> guestIds() {
        return ClusterView.of(tree).guests().files().stream()
                .filter(GuestEntry::isListed)
                .map(GuestEntry::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Optional<String> haState(String node) {
        return Optional.ofNullable(ResourceReader.managerStatus(ClusterView.of(tree), "node_status")
                .getString(node, null));
    }
}

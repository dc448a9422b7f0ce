package org.quorate.inventory.service;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;

/** Provides the inventory. Each call reads the current files and measurements. */
@Component(service = Inventory.class)
public final class ClusterInventory implements Inventory {
    private final NodeDirectory nodes;
    private final Accounts accounts;
    private final ClusterStatus status;
    private final ClusterFiles files;

    /** Creates the service. */
    @Activate
    public ClusterInventory(
            @Reference NodeDirectory nodes,
            @Reference Accounts accounts,
            @Reference ClusterStatus status,
            @Reference ClusterTree tree) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.status = status;
        this.files = new ClusterFiles(tree);
    }

    private ResourceReader reader() {
        var online = new TreeMap<String, Boolean>();
        nodes.nodes().forEach(node -> online.put(node.name(), node.online()));
        return new ResourceReader(files, accounts.present(), new Measurements(status.measurements()), online);
    }

    @Override
    public List<Guest> guests(Caller caller) {
        return reader().guests(caller);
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
        return GuestFile.list(files).stream().map(GuestFile::id).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Optional<String> haState(String node) {
        return Optional.ofNullable(
                ResourceReader.managerStatus(files, "node_status").getString(node, null));
    }
}

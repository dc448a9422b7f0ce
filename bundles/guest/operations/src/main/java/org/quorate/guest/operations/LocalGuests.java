package org.quorate.guest.operations;

import static org.quorate.guest.operations.LocalGuest.PID;
import static org.quorate.guest.operations.LocalGuest.RUNNING;
import static org.quorate.guest.operations.LocalGuest.STOPPED;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestEntry;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.support.Overlapping;
import org.quorate.tree.ClusterTree;

/** Reads the guests of one type that this node owns. */
record LocalGuests(
        GuestType type,
        String node,
        Inventory inventory,
        ClusterTree tree,
        GuestServices services,
        GuestProcesses processes) {
    private static final String UNKNOWN = "unknown";

    LocalGuests(GuestType type, String node, Inventory inventory, ClusterTree tree, GuestServices services) {
        this(type, node, inventory, tree, services, new GuestProcesses(Path.of("/")));
    }

    static String program(GuestType type) {
        return type == GuestType.QEMU ? "qm" : "pct";
    }

    List<Guest> visibleTo(Caller caller) {
        return inventory.guestsOn(node, caller).stream()
                .filter(guest -> guest.type().equals(type.id()))
                .toList();
    }

    /** Queries only the guests that may have a process. */
    List<LocalGuest> list(Caller caller) throws InterruptedException {
        var guests = visibleTo(caller);
        var files = ClusterView.of(tree).guests();
        var mayRun = guests.isEmpty() ? Optional.<Set<Long>>empty() : mayRun();
        var found = new TreeMap<Long, LocalGuest>();
        var queried = new ArrayList<LocalGuest>();
        for (var guest : guests) {
            files.find(type, node, guest.id()).ifPresent(file -> {
                var stopped = new LocalGuest(guest, file.config(), STOPPED, Map.of());
                found.put(guest.id(), stopped);
                if (mayRun.map(ids -> ids.contains(guest.id())).orElse(true)) {
                    queried.add(stopped);
                }
            });
        }
        Overlapping.map(queried, local -> observe(local.guest(), local.config()))
                .forEach(local -> found.put(local.guest().id(), local));
        return List.copyOf(found.values());
    }

    /** Returns empty if each guest has to be queried. */
    private Optional<Set<Long>> mayRun() throws InterruptedException {
        var service = services.findGuests();
        try {
            return service.isEmpty() ? Optional.empty() : service.get().mayRun(type.id());
        } catch (GuestException _) {
            return Optional.empty();
        }
    }

    LocalGuest get(Target target) throws InterruptedException {
        return observe(inventory.guest(target.id()).orElseThrow(() -> missing(target)), read(target));
    }

    GuestReplies.Status status(LocalGuest local) {
        boolean managed = ClusterView.of(tree)
                .haResources()
                .find(type.haId(local.guest().id()))
                .isPresent();
        return new GuestReplies.Status(
                local.summary(), new GuestReplies.Ha(managed, local.guest().haState()));
    }

    /** Returns a guest's configuration, or refuses the call if this node has none. */
    GuestConfig read(Target target) {
        return find(target.id()).orElseThrow(() -> missing(target));
    }

    private Optional<GuestConfig> find(long vmid) {
        return ClusterView.of(tree).guests().find(type, node, vmid).map(GuestEntry::config);
    }

    private OperationException missing(Target target) {
        var elsewhere = inventory
                .guest(target.id())
                .map(guest -> target.context().isCommand()
                        ? "; use " + program(GuestType.of(guest.type())) + " on node " + guest.node()
                        : "; use /nodes/" + guest.node() + "/" + guest.type() + "/" + guest.id())
                .orElse("");
        return new OperationException(
                Kind.MISSING, "Configuration file '" + type.path(node, target.id()) + "' does not exist" + elsewhere);
    }

    /** Asks the guest service, because the published status can be some seconds old. */
    private LocalGuest observe(Guest guest, GuestConfig config) throws InterruptedException {
        var service = services.findGuests().orElse(null);
        if (service == null) {
            return new LocalGuest(guest, config, publishedState(guest), guest.metrics());
        }
        if (processes.isRunning(type, guest.id())) {
            // Proxmox VE runs the guest, and only it knows whether the guest is paused.
            var state = List.of(UNKNOWN, STOPPED).contains(guest.status()) ? RUNNING : guest.status();
            return new LocalGuest(guest, config, state, guest.metrics());
        }
        try {
            var activity = service.activity(type.id(), guest.id());
            if (activity.isEmpty()) {
                return new LocalGuest(guest, config, STOPPED, Map.of());
            }
            var metrics = new TreeMap<>(guest.metrics());
            metrics.putAll(activity.get().counters());
            if (type == GuestType.QEMU) {
                metrics.putIfAbsent("disk", 0L); // as in Proxmox VE, whose clients expect the field
            }
            metrics.put(PID, activity.get().pid());
            return new LocalGuest(guest, config, activity.get().state(), metrics, activity.get());
        } catch (GuestException _) {
            return new LocalGuest(
                    guest, config, publishedState(guest), guest.metrics(), new GuestActivity(0, UNKNOWN, Map.of()));
        }
    }

    private String publishedState(Guest guest) {
        if (!guest.status().equals(UNKNOWN)) {
            return guest.status();
        }
        return processes.isRunning(type, guest.id()) ? RUNNING : STOPPED;
    }
}

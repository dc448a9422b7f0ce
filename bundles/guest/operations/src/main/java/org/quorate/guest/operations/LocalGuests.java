package org.quorate.guest.operations;

import static org.quorate.guest.operations.LocalGuest.PID;
import static org.quorate.guest.operations.LocalGuest.RUNNING;
import static org.quorate.guest.operations.LocalGuest.STOPPED;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.support.Overlapping;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads the guests of one type that this node owns. */
record LocalGuests(
        GuestType type,
        String node,
        Inventory inventory,
        ClusterTree tree,
        GuestServices services,
        GuestProcesses processes) {
    private static final String UNKNOWN = "unknown";
    private static final String HA_RESOURCES = "ha/resources.cfg";

    LocalGuests(GuestType type, String node, Inventory inventory, ClusterTree tree, GuestServices services) {
        this(type, node, inventory, tree, services, new GuestProcesses(Path.of("/")));
    }

    static String program(GuestType type) {
        return type == GuestType.QEMU ? "qm" : "pct";
    }

    List<Guest> visibleTo(Caller caller) {
        return inventory.guests(caller).stream()
                .filter(guest -> guest.node().equals(node) && guest.type().equals(type.id()))
                .toList();
    }

    List<LocalGuest> list(Caller caller) throws InterruptedException {
        return Overlapping.map(visibleTo(caller), this::observeIfPresent).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<LocalGuest> observeIfPresent(Guest guest) throws InterruptedException {
        var config = find(guest.id());
        return config.isEmpty() ? Optional.empty() : Optional.of(observe(guest, config.get()));
    }

    LocalGuest get(Target target) throws InterruptedException {
        return observe(inventory.guest(target.id()).orElseThrow(() -> missing(target)), read(target));
    }

    GuestReplies.Status status(LocalGuest local) {
        boolean managed = content(HA_RESOURCES)
                .flatMap(content -> SectionFile.parse(HA_RESOURCES, SectionSyntax.HA, content)
                        .find(type.haId(local.guest().id())))
                .isPresent();
        return new GuestReplies.Status(
                local.summary(), new GuestReplies.Ha(managed, local.guest().haState()));
    }

    /** Returns a guest's configuration, or refuses the call if this node has none. */
    GuestConfig read(Target target) {
        return find(target.id()).orElseThrow(() -> missing(target));
    }

    private Optional<GuestConfig> find(long vmid) {
        var path = type.path(node, vmid);
        return content(path).map(content -> GuestConfig.parse(path, type, content));
    }

    private Optional<byte[]> content(String path) {
        try {
            return Optional.of(tree.content(path));
        } catch (TreeException _) {
            return Optional.empty();
        }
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

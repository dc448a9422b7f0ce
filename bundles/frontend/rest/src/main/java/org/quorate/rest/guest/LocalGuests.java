package org.quorate.rest.guest;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSize;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.rest.response.ApiException;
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
    private static final String RUNNING = "running";
    private static final String STOPPED = "stopped";
    private static final String UNKNOWN = "unknown";
    private static final String PID = "pid";
    private static final String HA_RESOURCES = "ha/resources.cfg";
    private static final List<String> USAGE =
            List.of("cpu", "mem", "disk", "uptime", "netin", "netout", "diskread", "diskwrite");
    private static final int NOT_FOUND = 404;
    private static final int NOT_IMPLEMENTED = 501;

    LocalGuests(GuestType type, String node, Inventory inventory, ClusterTree tree, GuestServices services) {
        this(type, node, inventory, tree, services, new GuestProcesses(Path.of("/")));
    }

    List<GuestReplies.Summary> list(Caller caller) throws InterruptedException {
        var guests = inventory.guests(caller).stream()
                .filter(guest -> guest.node().equals(node) && guest.type().equals(type.id()))
                .toList();
        return Overlapping.map(guests, this::summary).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<GuestReplies.Summary> summary(Guest guest) throws InterruptedException {
        var config = find(guest.id());
        return config.isEmpty() ? Optional.empty() : Optional.of(summary(guest, config.get(), state(guest)));
    }

    GuestReplies.Status status(long vmid) throws InterruptedException {
        var config = read(vmid);
        var guest = inventory.guest(vmid).orElseThrow(() -> missing(vmid));
        var state = state(guest);
        boolean managed = content(HA_RESOURCES)
                .flatMap(content -> SectionFile.parse(HA_RESOURCES, SectionSyntax.HA, content)
                        .find(type.haId(vmid)))
                .isPresent();
        return new GuestReplies.Status(
                summary(guest, config, state),
                type == GuestType.QEMU ? Optional.of(state.name()) : Optional.empty(),
                new GuestReplies.Ha(managed, guest.haState()));
    }

    GuestReplies.Config config(long vmid, ConfigView view) {
        var config = read(vmid);
        if (view.snapshot == null) {
            return GuestReplies.config(config, Boolean.TRUE.equals(view.current) ? config.current() : config.next());
        }
        if (Boolean.TRUE.equals(view.current)) {
            throw ApiException.invalid("snapshot", "cannot be combined with current");
        }
        var snapshot = config.snapshots().get(view.snapshot);
        if (snapshot == null) {
            throw ApiException.notFound("snapshot '" + view.snapshot + "' of guest " + vmid);
        }
        return GuestReplies.config(config, snapshot);
    }

    /** Returns whether a guest runs; fails with status 404 if it does not exist. */
    boolean isRunning(long vmid) throws InterruptedException {
        return !status(vmid).guest().status().equals(STOPPED);
    }

    /** Refuses a query that Quorate does not implement. */
    static ApiException unsupported(long vmid, String query) {
        return new ApiException(
                NOT_IMPLEMENTED, "cannot query " + query + " of guest " + vmid + ": Quorate does not support this");
    }

    /** Returns a guest's configuration; fails with status 404 if this node has none. */
    GuestConfig read(long vmid) {
        return find(vmid).orElseThrow(() -> missing(vmid));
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

    private ApiException missing(long vmid) {
        var elsewhere = inventory
                .guest(vmid)
                .map(guest -> "; use /nodes/" + guest.node() + "/" + guest.type() + "/" + vmid)
                .orElse("");
        return new ApiException(
                NOT_FOUND, "Configuration file '" + type.path(node, vmid) + "' does not exist" + elsewhere);
    }

    /** A state such as {@code paused}, with the measurements that are known. */
    private record State(String name, Map<String, Object> metrics) {}

    /** Asks the guest service, because the published status can be some seconds old. */
    private State state(Guest guest) throws InterruptedException {
        var service = services.findGuests().orElse(null);
        if (service == null) {
            return publishedState(guest);
        }
        if (processes.isRunning(type, guest.id())) {
            return foreignState(guest);
        }
        try {
            var activity = service.activity(type.id(), guest.id());
            if (activity.isEmpty()) {
                return new State(STOPPED, Map.of());
            }
            var metrics = new TreeMap<>(guest.metrics());
            metrics.putAll(activity.get().counters());
            if (type == GuestType.QEMU) {
                metrics.putIfAbsent("disk", 0L); // as in Proxmox VE, whose clients expect the field
            }
            metrics.put(PID, activity.get().pid());
            return new State(activity.get().state(), metrics);
        } catch (GuestException _) {
            return publishedState(guest);
        }
    }

    /** Returns the state of a guest that Proxmox VE runs; only Proxmox VE knows whether it is paused. */
    private static State foreignState(Guest guest) {
        return new State(
                List.of(UNKNOWN, STOPPED).contains(guest.status()) ? RUNNING : guest.status(), guest.metrics());
    }

    private State publishedState(Guest guest) {
        if (!guest.status().equals(UNKNOWN)) {
            return new State(guest.status(), guest.metrics());
        }
        return new State(processes.isRunning(type, guest.id()) ? RUNNING : STOPPED, guest.metrics());
    }

    private GuestReplies.Summary summary(Guest guest, GuestConfig config, State state) {
        var size = GuestSize.of(config);
        var metrics = new TreeMap<String, Object>();
        metrics.put("cpus", size.cpus().orElseGet(Runtime.getRuntime()::availableProcessors));
        metrics.put("maxmem", size.memoryBytes());
        metrics.put("maxdisk", size.diskBytes().orElse(0));
        Optional.ofNullable(state.metrics().get(PID)).ifPresent(pid -> metrics.put(PID, pid));
        for (var name : USAGE) {
            if (state.metrics().get(name) instanceof Number measured) {
                metrics.put(name, measured);
            } else if (state.name().equals(STOPPED)) {
                metrics.put(name, 0L);
            }
        }
        return new GuestReplies.Summary(
                guest.id(),
                type.id(),
                config.name().orElse((type == GuestType.QEMU ? "VM " : "CT") + guest.id()),
                state.name().equals(STOPPED) ? STOPPED : RUNNING,
                guest.template(),
                guest.lock(),
                guest.tags(),
                metrics);
    }
}

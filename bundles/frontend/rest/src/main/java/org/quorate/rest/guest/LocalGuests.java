package org.quorate.rest.guest;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSize;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.rest.response.ApiException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads the guests of one type that this node owns. */
record LocalGuests(GuestType type, String node, Inventory inventory, ClusterTree tree, GuestProcesses processes) {
    private static final String RUNNING = "running";
    private static final String STOPPED = "stopped";
    private static final String HA_RESOURCES = "ha/resources.cfg";
    private static final List<String> USAGE =
            List.of("cpu", "mem", "disk", "uptime", "netin", "netout", "diskread", "diskwrite");
    private static final int NOT_FOUND = 404;
    private static final int NOT_IMPLEMENTED = 501;

    LocalGuests(GuestType type, String node, Inventory inventory, ClusterTree tree) {
        this(type, node, inventory, tree, new GuestProcesses(Path.of("/")));
    }

    List<GuestReplies.Summary> list(Caller caller) {
        var summaries = new ArrayList<GuestReplies.Summary>();
        for (var guest : inventory.guests(caller)) {
            if (guest.node().equals(node) && guest.type().equals(type.id())) {
                find(guest.id()).ifPresent(config -> summaries.add(summary(guest, config, state(guest))));
            }
        }
        return summaries;
    }

    GuestReplies.Status status(long vmid) {
        var config = read(vmid);
        var guest = inventory.guest(vmid).orElseThrow(() -> missing(vmid));
        var state = state(guest);
        boolean managed = content(HA_RESOURCES)
                .flatMap(content -> SectionFile.parse(HA_RESOURCES, SectionSyntax.HA, content)
                        .find(type.haId(vmid)))
                .isPresent();
        return new GuestReplies.Status(
                summary(guest, config, state),
                type == GuestType.QEMU ? Optional.of(state) : Optional.empty(),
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
    boolean isRunning(long vmid) {
        return !status(vmid).guest().status().equals(STOPPED);
    }

    /** Refuses a query that only the program that runs the guest can answer. */
    static ApiException unsupported(long vmid, String query) {
        return new ApiException(
                NOT_IMPLEMENTED, "cannot query " + query + " of guest " + vmid + ": Quorate does not run guests");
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

    /** Returns the published state, such as {@code paused}. Without one, checks whether the guest has a process. */
    private String state(Guest guest) {
        if (!guest.status().equals("unknown")) {
            return guest.status();
        }
        return processes.isRunning(type, guest.id()) ? RUNNING : STOPPED;
    }

    private GuestReplies.Summary summary(Guest guest, GuestConfig config, String state) {
        var size = GuestSize.of(config);
        var metrics = new TreeMap<String, Object>();
        metrics.put("cpus", size.cpus().orElseGet(Runtime.getRuntime()::availableProcessors));
        metrics.put("maxmem", size.memoryBytes());
        metrics.put("maxdisk", size.diskBytes().orElse(0));
        for (var name : USAGE) {
            if (guest.metrics().get(name) instanceof Number measured) {
                metrics.put(name, measured);
            } else if (state.equals(STOPPED)) {
                metrics.put(name, 0L);
            }
        }
        return new GuestReplies.Summary(
                guest.id(),
                type.id(),
                config.name().orElse((type == GuestType.QEMU ? "VM " : "CT") + guest.id()),
                state.equals(STOPPED) ? STOPPED : RUNNING,
                guest.template(),
                guest.lock(),
                guest.tags(),
                metrics);
    }
}

package org.quorate.guest.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.Guests;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSettings;
import org.quorate.pve.formats.GuestSize;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.support.Overlapping;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The commands that only read the guests of one type on this node. */
record GuestQueries(GuestType type, String node, Guests guests, Inventory inventory, ClusterTree tree) {
    /** Returns the VMIDs in ascending order. */
    List<Long> ids() {
        return inventory.guests(Operations.CALLER).stream()
                .filter(guest -> guest.node().equals(node) && guest.type().equals(type.id()))
                .map(Guest::id)
                .toList();
    }

    ProgramResult list(Arguments arguments) throws CommandFailedException, InterruptedException {
        arguments.takeFlag("full");
        arguments.finish();
        var summaries = new ArrayList<GuestText.Summary>();
        for (var summary : Overlapping.map(ids(), this::summary)) {
            summary.ifPresent(summaries::add);
        }
        return ProgramResult.of(ProgramResult.OK, GuestText.list(type, summaries), summaries);
    }

    ProgramResult status(Arguments arguments) throws CommandFailedException, InterruptedException {
        long id = arguments.id();
        boolean verbose = arguments.takeFlag("verbose");
        arguments.finish();
        var config = read(arguments, id);
        var activity = activity(id);
        var summary = summary(id, config, activity);
        var values = new TreeMap<String, Object>();
        if (verbose) {
            activity.ifPresent(running -> values.putAll(running.counters()));
            summary.lock().ifPresent(lock -> values.put("lock", lock));
            values.putAll(Map.of("vmid", id, "name", summary.name(), "pid", summary.pid()));
            values.putAll(Map.of("maxmem", summary.maxmem(), "maxdisk", summary.maxdisk()));
        }
        values.put("status", summary.status());
        return ProgramResult.of(ProgramResult.OK, GuestText.lines(values), values);
    }

    ProgramResult config(Arguments arguments) throws CommandFailedException {
        long id = arguments.id();
        boolean current = arguments.takeFlag("current");
        var snapshot = arguments.take("snapshot");
        arguments.finish();
        if (current && snapshot.isPresent()) {
            throw arguments.error("--snapshot cannot be combined with --current");
        }
        var config = read(arguments, id);
        GuestSettings section = current ? config.current() : config.next();
        if (snapshot.isPresent()) {
            section = Optional.ofNullable(config.snapshots().get(snapshot.get()))
                    .orElseThrow(() -> arguments.failure("guest " + id + " has no snapshot '" + snapshot.get() + "'"));
        }
        var values = GuestText.settings(section);
        values.put("digest", config.digest());
        if (!section.lxc().isEmpty()) {
            var raw = section.lxc().stream().map(entry -> List.of(entry.getKey(), entry.getValue()));
            values.put("lxc", raw.toList());
        }
        return withWarnings(config, GuestText.config(section), values);
    }

    ProgramResult pending(Arguments arguments) throws CommandFailedException {
        long id = arguments.id();
        arguments.finish();
        var config = read(arguments, id);
        var values = Map.of(
                "current", GuestText.settings(config.current()),
                "pending", GuestText.shown(config.pending()),
                "delete", config.pendingDeletions().keySet());
        return withWarnings(config, GuestText.pending(config), values);
    }

    /** Reports the invalid lines of the file, which the output may omit. */
    private static ProgramResult withWarnings(GuestConfig config, String output, Object value) {
        var warnings = new StringBuilder();
        config.problems().forEach(problem -> warnings.append(GuestText.lines(Map.of("warning", problem))));
        return new ProgramResult(ProgramResult.OK, output, warnings.toString(), Optional.of(value));
    }

    /** One guest whose state cannot be read must not hide the others. */
    private Optional<GuestActivity> activity(long id) throws InterruptedException {
        try {
            return guests.activity(type.id(), id);
        } catch (GuestException _) {
            return Optional.of(new GuestActivity(0, "unknown", Map.of()));
        }
    }

    private Optional<GuestText.Summary> summary(long id) throws InterruptedException {
        var config = find(id);
        return config.isEmpty() ? Optional.empty() : Optional.of(summary(id, config.get(), activity(id)));
    }

    private GuestText.Summary summary(long id, GuestConfig config, Optional<GuestActivity> activity) {
        var size = GuestSize.of(config);
        return new GuestText.Summary(
                id,
                config.name().orElse((type == GuestType.QEMU ? "VM " : "CT") + id),
                activity.map(GuestActivity::state).orElse("stopped"),
                config.current().text("lock"),
                size.memoryBytes(),
                size.diskBytes().orElse(0),
                activity.map(GuestActivity::pid).orElse(0L));
    }

    private GuestConfig read(Arguments arguments, long id) throws CommandFailedException {
        return find(id).orElseThrow(() -> {
            var remedy = inventory
                    .guest(id)
                    .map(guest ->
                            "; use " + GuestCommands.scope(GuestType.of(guest.type())) + " on node " + guest.node())
                    .orElse("");
            return arguments.failure("Configuration file '" + type.path(node, id) + "' does not exist" + remedy);
        });
    }

    private Optional<GuestConfig> find(long id) {
        var path = type.path(node, id);
        try {
            return Optional.of(GuestConfig.parse(path, type, tree.content(path)));
        } catch (TreeException _) {
            return Optional.empty();
        }
    }
}

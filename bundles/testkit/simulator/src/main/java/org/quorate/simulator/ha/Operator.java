package org.quorate.simulator.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.clusterfs.tree.Change;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.manager.Request;
import org.quorate.simulator.world.Chance;

/** Edits the HA configuration and sends requests, as an administrator does. */
record Operator(RingWorld world) {
    private static final long STEP_MILLIS = 5000;
    private static final int RECOVERY_STEPS = 40;
    private static final int BOOT_SECONDS = 60;

    static String resources(List<String> services) {
        return services.stream()
                .map(service -> section(service) + "\tstate started\n\tport 1\n")
                .collect(Collectors.joining());
    }

    private static String section(String service) {
        return service.replace(":", ": ") + "\n";
    }

    static String rules(int nodes) {
        return "node-affinity: licensed\n\tresources " + RingWorld.RESTRICTED + "\n\tstrict 1\n\tnodes "
                + IntStream.range(1, nodes).mapToObj(id -> "n" + id).collect(Collectors.joining(",")) + "\n";
    }

    /** Begins a write, and returns whether the machine is a cluster member with quorum. */
    private boolean change(Machine machine, Consumer<ClusterFiles> change) {
        var process = machine.process().filter(_ -> world.node(machine).isQuorate());
        process.ifPresent(each -> change.accept(each.store));
        return process.isPresent();
    }

    private boolean put(Machine machine, String path, String text) {
        return change(machine, files -> files.writes.put(path, text.getBytes(UTF_8), _ -> {}));
    }

    private boolean editResources(Machine machine, UnaryOperator<String> edit) {
        return machine.process()
                .filter(process -> put(
                        machine,
                        ClusterFiles.RESOURCES,
                        edit.apply(process.store.resources().text())))
                .isPresent();
    }

    private boolean editInPlace(Machine machine, Change change) {
        return change(machine, files -> files.writes.volume().submit(List.of(change), _ -> {}));
    }

    private boolean writeRules(Machine machine, String text) {
        return editInPlace(machine, new Change.Write(ClusterFiles.RULES, 0, text.getBytes(UTF_8)));
    }

    /** Truncates the rules and saves them with a typo. Most editors write into the existing file like that. */
    boolean breakRules(Machine machine) {
        world.after(300, () -> writeRules(machine, rules(world.machines.size()).replace("strict", "stirct")));
        return editInPlace(machine, new Change.Truncate(ClusterFiles.RULES, 0));
    }

    boolean fixRules(Machine machine) {
        return writeRules(machine, rules(world.machines.size()));
    }

    /** Removes the other nodes' status from the copy of a separated node. */
    void removeOtherNodes(Machine machine) {
        machine.separated.ifPresent(volume -> {
            for (var other : world.machines) {
                if (other != machine) {
                    volume.apply(new Change.Delete(ClusterFiles.statusPath(other.name)));
                    volume.apply(new Change.Delete("nodes/" + other.name));
                }
            }
        });
    }

    /** Performs one routine action, and returns whether it was accepted. */
    boolean act(Machine machine, Chance chance) {
        var service = world.services.get(chance.below(world.services.size()));
        var node = world.machines.get(chance.below(world.machines.size())).name;
        return switch (chance.below(6)) {
            case 0, 1 -> ask(machine, new Request.Relocate(service, node));
            case 2 -> ask(machine, new Request.Maintenance(node, chance.oneIn(3)));
            default -> {
                var values =
                        "\tstate " + (chance.oneIn(3) ? "disabled" : "started") + "\n\tport " + chance.below(2) + "\n";
                world.note("  " + service + values.replaceAll("\\s+", " "));
                yield editResources(
                        machine, text -> text.replaceFirst(section(service) + ".*\n.*\n", section(service) + values));
            }
        };
    }

    /** Performs one action that concerns guests, and returns whether it was accepted. */
    boolean actOnGuest(Machine machine, Chance chance) {
        var guest = RingWorld.GUESTS.get(chance.below(RingWorld.GUESTS.size()));
        var node = world.machines.get(chance.below(world.machines.size())).name;
        return switch (chance.below(10)) {
            case 0 -> {
                world.after(chance.between(5000, 40_000), () -> ask(machine, new Request.Arming(Optional.empty())));
                yield ask(machine, new Request.Arming(Optional.of(DisarmMode.values()[chance.below(2)])));
            }
            case 1 -> setState(machine, guest, "stopped") && ask(machine, new Request.Stop(guest, chance.below(2)));
            case 2 -> setState(machine, guest, "ignored");
            case 3, 4 -> setState(machine, guest, "started");
            default -> ask(machine, new Request.Relocate(guest, node, true));
        };
    }

    private boolean setState(Machine machine, String service, String state) {
        world.note("  " + service + " state " + state);
        return editResources(
                machine,
                text -> text.replaceFirst(section(service) + ".*\n", section(service) + "\tstate " + state + "\n"));
    }

    private boolean ask(Machine machine, Request request) {
        world.note("  " + request.text());
        return change(machine, files -> files.ask(request, _ -> {}));
    }

    /** Boots a new cluster, and configures its services. */
    void install() {
        world.machines.forEach(Machine::powerOn);
        for (int i = 0; i < BOOT_SECONDS && !world.isWhole(); i++) {
            world.runFor(1000);
        }
        var first = world.machines.getFirst();
        if (world.hasGuests()) {
            RingWorld.GUESTS.forEach(
                    guest -> put(first, ClusterFiles.guestPath(guest, world.machines.getLast().name), "memory: 512\n"));
        }
        if (world.plan.faults().contains(HaFault.ONBOOT_GUEST)) {
            put(first, ClusterFiles.guestPath(OnbootGuest.ID, first.name), "onboot: 1\n");
        }
        put(first, ClusterFiles.RULES, rules(world.machines.size()));
        put(first, ClusterFiles.RESOURCES, resources(world.services));
    }

    /** Repairs everything after the faults, clears errors by disabling the services, and waits until all of them run. */
    void recover() {
        var first = world.machines.getFirst();
        int steps = 0;
        do {
            world.machines.forEach(Machine::powerOn);
            world.runFor(3 * STEP_MILLIS);
        } while (++steps < RECOVERY_STEPS
                && !(world.isWhole()
                        && world.machines.stream()
                                .noneMatch(machine ->
                                        machine.process().orElseThrow().isLeaving())));
        fixRules(first);
        if (world.hasGuests()) {
            ask(first, new Request.Arming(Optional.empty()));
        }
        world.machines.forEach(machine -> ask(first, new Request.Maintenance(machine.name, false)));
        editResources(first, _ -> resources(world.services).replace("started", "disabled"));
        world.runFor(3 * STEP_MILLIS);
        editResources(first, _ -> resources(world.services));
        for (; steps < RECOVERY_STEPS && !world.checks.allServicesRun(); steps++) {
            world.runFor(STEP_MILLIS);
        }
        world.checks.recovered();
    }
}

package org.quorate.simulator.ha;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.control.HaStore.TextFile;
import org.quorate.ha.manager.Request;
import org.quorate.simulator.world.Chance;

/** Edits the HA configuration and sends requests, as an administrator does. */
record Operator(HaWorld world) {
    private static final long STEP_MILLIS = 5000;
    private static final int RECOVERY_STEPS = 40;

    static String resources(List<String> services) {
        return services.stream()
                .map(service -> section(service) + "\tstate started\n\tport 1\n")
                .collect(Collectors.joining());
    }

    private static String section(String service) {
        return service.replace(":", ": ") + "\n";
    }

    static String rules(int nodes) {
        return "node-affinity: licensed\n\tresources " + HaWorld.RESTRICTED + "\n\tstrict 1\n\tnodes "
                + IntStream.range(1, nodes).mapToObj(id -> "n" + id).collect(Collectors.joining(",")) + "\n";
    }

    private static boolean change(Machine machine, Consumer<Replica> change) {
        return !machine.separated
                && machine.process()
                        .filter(process -> NodeProcess.attempt(() -> process.store.change(change)))
                        .isPresent();
    }

    private static boolean editResources(Machine machine, UnaryOperator<String> edit) {
        return change(
                machine,
                files -> files.resources =
                        new TextFile(edit.apply(files.resources.text()), files.version, files.version));
    }

    /** Writes into the existing file, as most editors do. */
    private static boolean writeRules(Machine machine, String text) {
        return change(machine, files -> files.rules = new TextFile(text, files.rules.inode(), files.version));
    }

    /** Truncates the rules and saves them with a typo. */
    boolean breakRules(Machine machine) {
        boolean truncated = writeRules(machine, "");
        var broken = rules(world.machines.size()).replace("strict", "stirct");
        // The editor's second write reaches every replica that has the first, even if the ring breaks in between.
        world.after(300, () -> {
            for (var each : world.machines) {
                if (each.files.rules.text().isEmpty()) {
                    each.files = each.files.next(
                            files -> files.rules = new TextFile(broken, files.rules.inode(), files.version));
                    each.process().ifPresent(process -> process.store.refresh());
                }
            }
        });
        return truncated;
    }

    boolean fixRules(Machine machine) {
        return writeRules(machine, rules(world.machines.size()));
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
        var guest = HaWorld.GUESTS.get(chance.below(HaWorld.GUESTS.size()));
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
        var path = "request" + world.unique();
        return change(machine, files -> files.requests.put(path, request));
    }

    /** Repairs everything after the faults, clears errors by disabling the services, and waits until all of them run. */
    void recover() {
        var first = world.machines.getFirst();
        int steps = 0;
        do {
            world.machines.forEach(Machine::powerOn);
            world.runFor(3 * STEP_MILLIS);
        } while (++steps < RECOVERY_STEPS
                && !(first.ring.isIntact()
                        && first.ring.members.size() == world.machines.size()
                        && first.ring.members.stream()
                                .noneMatch(
                                        member -> member.process().orElseThrow().isLeaving())));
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

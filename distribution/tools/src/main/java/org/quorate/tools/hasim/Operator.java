package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.HaEdit;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Departure;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.ha.manager.Request;
import org.quorate.simulator.ha.Guest;
import org.quorate.simulator.ha.IdealWorld;
import org.quorate.simulator.ha.Machine;

/** Executes commands. A request waits until the master has seen the other commands of its step and the earlier requests. */
final class Operator {
    static final String SOURCE = "command";

    /** The time that a master needs after a boot to read its files and probe the services. */
    private static final long REQUEST_DELAY_SECONDS = 10;

    private static final long BOOT_MILLIS = 5000;

    private final Simulation simulation;
    private final IdealWorld world;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private long delayedUntil;

    private interface Action {
        void run(Controller controller) throws HaRefusedException;
    }

    private interface Edit {
        byte[] apply(HaEdit edit) throws HaRefusedException;
    }

    private record Pending(String text, long second, Action action) {}

    Operator(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
    }

    /** Returns the second before which no step may be given. */
    long delayedUntil() {
        return delayedUntil;
    }

    void execute(Command command) {
        simulation.note(SOURCE, command.toString());
        switch (command.word(0)) {
            case "delay" -> delayedUntil = Math.max(delayedUntil, world.second()) + Long.parseLong(command.word(1));
            case "skip-round" -> skip(command);
            case "service" -> service(command);
            case "crm" -> crm(command, world.machine(command.word(1)));
            default -> machine(command, world.machine(command.word(1)));
        }
    }

    private void skip(Command command) {
        long until = world.second() + Long.parseLong(command.optional(2).orElse("1")) * IdealWorld.ROUND.toSeconds();
        if (command.word(1).equals("crm")) {
            world.mastersIdleUntil = until;
        } else {
            world.workersIdleUntil = until;
        }
    }

    private void machine(Command command, Machine machine) {
        boolean on = command.optional(2).orElse("").equals("on");
        switch (command.word(0)) {
            case "power" -> {
                if (on) {
                    machine.powerOn();
                    machine.connected = true;
                } else {
                    machine.powerOff("is off");
                }
            }
            case "network" -> machine.connected = on;
            case "shutdown" -> shutDown(machine, false);
            case "reboot" -> shutDown(machine, true);
            case "restart-lrm" -> exit(machine, Optional.empty(), () -> machine.startProcessAfter(BOOT_MILLIS));
            case "cfs" -> {
                boolean fails = command.word(3).equals("fail");
                if (command.word(2).equals("rw")) {
                    machine.writesFail = fails;
                } else {
                    machine.updatesFail = fails;
                }
            }
            case "pve-manager-version" -> simulation.note(SOURCE, "no effect: groups are applied without a conversion");
            default -> throw new IllegalArgumentException(command.toString());
        }
    }

    private void shutDown(Machine machine, boolean reboot) {
        int boot = machine.boot();
        exit(machine, Optional.of(Departure.of(simulation.datacenter.shutdownPolicy(), reboot)), () -> {
            machine.powerOff("has shut down");
            if (reboot) {
                world.after(BOOT_MILLIS, () -> {
                    if (machine.boot() == boot) {
                        simulation.note(machine.name, "boots");
                        machine.powerOn();
                    }
                });
            }
        });
    }

    private void exit(Machine machine, Optional<Departure> departure, Runnable next) {
        var process = machine.process().orElse(null);
        if (process == null) {
            simulation.note(machine.name, "is not running; the command has no effect");
        } else if (process.isLeaving()) {
            simulation.note(machine.name, "is already exiting; the command has no effect");
        } else {
            process.exit(departure, next);
        }
    }

    private void crm(Command command, Machine machine) {
        switch (command.word(2)) {
            case "start", "stop" -> machine.mayBeMaster = command.word(2).equals("start");
            case "enable-node-maintenance" ->
                later(command.toString(), controller -> {
                    if (!world.isQuorate(machine)) {
                        throw new HaRefusedException(machine.name + " is offline");
                    }
                    submit(controller, new Request.Maintenance(machine.name, true));
                });
            case "disable-node-maintenance" -> ask(new Request.Maintenance(machine.name, false));
            case "disarm-ha" ->
                ask(new Request.Arming(
                        Optional.of(DisarmMode.valueOf(command.word(3).toUpperCase(Locale.ROOT)))));
            case "arm-ha" -> ask(new Request.Arming(Optional.empty()));
            default -> throw new IllegalArgumentException(command.toString());
        }
    }

    private void service(Command command) {
        var id = command.word(1);
        switch (command.word(2)) {
            case "started", "enabled", "stopped", "disabled", "ignored" ->
                edit(file -> file.update(id, Map.of("state", command.word(2))));
            case "delete" -> edit(file -> file.remove(id));
            case "migrate", "relocate" ->
                ask(new Request.Relocate(id, command.word(3), command.word(2).equals("migrate")));
            case "stop" -> {
                edit(file -> file.update(id, Map.of("state", "stopped")));
                ask(new Request.Stop(id, Long.parseLong(command.word(3))));
            }
            default -> {
                var guest = world.guests.get(id);
                if (guest == null) {
                    simulation.note(SOURCE, "refused: the guest " + id + " does not exist");
                } else {
                    guest(command, guest);
                }
            }
        }
    }

    private void guest(Command command, Guest guest) {
        switch (command.word(2)) {
            case "add" -> {
                world.place(
                        guest.id,
                        world.machine(command.word(3)),
                        command.optional(5).orElse("0").equals("1"));
                edit(file -> file.create(
                        guest.id, Map.of("state", command.optional(4).orElse("started"))));
            }
            case "lock" -> guest.lock = command.optional(3).orElse("backup");
            case "unlock" -> guest.lock = command.optional(3).orElse(guest.lock).equals(guest.lock) ? "" : guest.lock;
            case "set-static-stats" -> guest.size = changed(guest.size, command, "maxcpu", "maxmem");
            case "set-dynamic-stats" -> guest.used = changed(guest.used, command, "cpu", "mem");
            case "manual-migrate" ->
                later(command.toString(), controller -> migrate(controller, guest, world.machine(command.word(3))));
            default -> throw new IllegalArgumentException(command.toString());
        }
    }

    private static Amount changed(Amount last, Command command, String cpu, String memory) {
        return new Amount(
                command.number(cpu).orElse(last.cpu()),
                command.number(memory).map(mib -> mib * Scenario.MIB).orElse(last.memory()));
    }

    private void migrate(Controller controller, Guest guest, Machine target) throws HaRefusedException {
        boolean managed = controller.status().services().stream()
                .anyMatch(service -> service.id().equals(guest.id)
                        && service.state() != ServiceState.IGNORED
                        && service.requested() != RequestedState.IGNORED);
        if (managed && !world.store().plan().isDisarmed()) {
            throw new HaRefusedException("HA manages " + guest.id + "; set it to ignored, or disarm HA");
        }
        if (!world.isQuorate(target)) {
            throw new HaRefusedException(target + " is offline");
        }
        world.place(guest.id, target, false);
    }

    private void edit(Edit change) {
        var texts = simulation.texts();
        try {
            var next =
                    change.apply(new HaEdit(HaFile.RESOURCES, texts.resources().getBytes(UTF_8), texts));
            world.write(HaFile.RESOURCES, new String(next, UTF_8));
        } catch (HaRefusedException e) {
            simulation.note(SOURCE, "refused: " + e.getMessage());
        }
    }

    private void ask(Request request) {
        later(request.text(), controller -> submit(controller, request));
    }

    private void later(String text, Action action) {
        pending.add(new Pending(text, world.second() + REQUEST_DELAY_SECONDS, action));
    }

    private void submit(Controller controller, Request request) throws HaRefusedException {
        controller.check(request);
        world.ask(request);
    }

    /** Submits the next request that is due, if a master can take it. Returns whether it did. */
    boolean proceed() {
        var next = pending.peek();
        var process = world.quorateProcess().orElse(null);
        if (next == null || next.second() > world.second() || process == null || !world.mayPlan()) {
            return false;
        }
        pending.remove();
        try {
            next.action().run(process.controller);
        } catch (HaRefusedException e) {
            simulation.note(SOURCE, "refused '" + next.text() + "': " + e.getMessage());
        }
        return true;
    }

    /** Notes the requests that no master has taken. */
    void finish() {
        pending.forEach(lost -> simulation.note(SOURCE, "not executed, because there is no master: " + lost.text()));
    }
}

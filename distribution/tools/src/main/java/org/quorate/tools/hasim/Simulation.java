package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.quorate.ha.HaFile;
import org.quorate.ha.config.HaTexts;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Rebalancer;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.simulator.ha.Guest;
import org.quorate.simulator.ha.IdealWorld;

/** Gives the steps of a scenario at their times, and lets the cluster settle after the last one. */
final class Simulation implements IdealWorld.Listener {
    /** A manager that has just started accepts its files once they have not changed for two seconds. */
    private static final long READ_MILLIS = 3000;

    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final long STEP_SECONDS = 100;
    private static final long END_SECONDS = 500;

    /** After the last step, a cluster that keeps changing is followed for at most this long. */
    private static final long MAX_END_SECONDS = 3600;

    final IdealWorld world;
    final DatacenterConfig datacenter;
    final List<HaSimReport.Event> timeline = new ArrayList<>();

    private final Operator operator;
    private final Set<String> loggedThisSecond = new HashSet<>();

    /** When the state or the node of a service last changed. */
    private long plannedSecond;

    private Simulation(Scenario scenario) throws ScenarioException {
        var texts = scenario.texts();
        datacenter = DatacenterConfig.parse(texts.datacenter().getBytes(UTF_8));
        world = new IdealWorld(scenario.nodes().keySet(), Scheduling.of(datacenter), scenario.savedPlan(), this);
        install(HaFile.RESOURCES, texts.resources());
        install(HaFile.RULES, texts.rules());
        install(HaFile.GROUPS, texts.groups());
        scenario.nodes().forEach((name, node) -> {
            var machine = world.machine(name);
            machine.idle = new Loads.Node(node.capacity(), node.overhead());
            if (node.powered()) {
                machine.powerOn();
                machine.connected = node.connected();
            }
        });
        scenario.guests().forEach((id, guest) -> {
            world.guests.put(id, new Guest(id, guest.size(), guest.used()));
            if (scenario.nodes().containsKey(guest.node())) {
                world.place(id, world.machine(guest.node()), guest.running());
            }
        });
        operator = new Operator(this);
    }

    private void install(HaFile file, String text) throws ScenarioException {
        if (text.getBytes(UTF_8).length > MAX_FILE_BYTES) {
            throw new ScenarioException(
                    file.path(), "exceeds the 1 MiB that the cluster file system allows; shorten it");
        }
        if (!text.isEmpty()) {
            world.write(file, text);
        }
    }

    static HaSimReport run(Scenario scenario) throws ScenarioException {
        return new Simulation(scenario).play(scenario);
    }

    private HaSimReport play(Scenario scenario) {
        long next = 0;
        for (var step : scenario.steps()) {
            long due = Math.max(next, operator.delayedUntil());
            runUntil(() -> due);
            step.forEach(operator::execute);
            world.after(READ_MILLIS, world::wake);
            next = world.second() + STEP_SECONDS;
        }
        long last = Math.max(world.second(), operator.delayedUntil());
        runUntil(() -> Math.clamp(quietAt(), last + END_SECONDS, last + MAX_END_SECONDS));
        operator.finish();
        return HaSimReport.of(this, quietAt() <= world.second());
    }

    /** Returns when the cluster counts as settled: a rebalancing move would have been made by then. */
    private long quietAt() {
        var rebalancing = world.store().scheduling().rebalancing();
        long rounds = rebalancing.enabled() ? Math.max(0, rebalancing.holdRounds()) : 0;
        return plannedSecond + STEP_SECONDS + rounds * IdealWorld.ROUND.toSeconds();
    }

    private void runUntil(LongSupplier end) {
        while (world.second() < end.getAsLong()) {
            do {
                world.settle();
            } while (operator.proceed());
            world.advance();
            loggedThisSecond.clear();
        }
    }

    HaTexts texts() {
        var store = world.store();
        var nodes = new TreeSet<String>();
        world.machines.forEach(machine -> nodes.add(machine.name));
        return new HaTexts(
                store.resources().text(), store.rules().text(), store.groups().text(), "", nodes);
    }

    @Override
    public void plans(String master, Plan next) {
        var before = world.store().plan();
        if (!master.equals(world.store().master())) {
            note(master, "is the master");
        }
        next.services().forEach((id, now) -> {
            var last = before.services().get(id);
            if (last == null || last.state() != now.state() || !last.node().equals(now.node())) {
                plannedSecond = world.second();
                note(id, HaSimReport.describe(now));
            }
        });
    }

    @Override
    public void logged(String node, Level level, String message) {
        // The changes of the plan already show what the other routine messages report.
        boolean matters =
                level.getSeverity() >= Level.WARNING.getSeverity() || message.startsWith(Rebalancer.LOG_PREFIX);
        if (matters && loggedThisSecond.add(message)) {
            note(node, message);
        }
    }

    @Override
    public void note(String source, String text) {
        timeline.add(new HaSimReport.Event(world.second(), source, text));
    }
}

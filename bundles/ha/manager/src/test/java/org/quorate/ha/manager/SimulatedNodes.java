package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.Rules;
import org.quorate.ha.manager.NodeView.Presence;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/**
 * Nodes that share a tree, and machines below them. A node may act on what was true a while ago, and what it begins may take its time;
 * what it writes comes into one order.
 */
final class SimulatedNodes {
    private static final int MAX_FAILURES = 1;
    private static final Lease LEASE = new Lease(Duration.ofSeconds(8), Duration.ofSeconds(8), Duration.ofSeconds(12));

    private final Random random;
    private final TreeMap<String, Machine> machines = new TreeMap<>();
    final TreeMap<String, ResourceConfig> resources = new TreeMap<>();
    private final Rules rules;
    private final boolean watchdogs;
    private boolean calm;
    private long now;
    private long ring;
    private Tree tree = new Tree(1, Plan.NONE, Map.of(), Map.of());

    /** What all have in common; each node sees one of the last. */
    private record Tree(long version, Plan plan, Map<String, List<Claim>> claims, Map<String, Said> reports) {
        Tree with(Plan next) {
            return new Tree(version + 1, next, claims, reports);
        }

        Tree with(String node, Said said) {
            var all = new TreeMap<>(reports);
            all.put(node, said);
            return new Tree(version + 1, plan, claims, all);
        }

        Tree withClaim(String service, Claim claim) {
            return withClaims(service, Stream.concat(of(service).stream(), Stream.of(claim)));
        }

        Tree without(String service, Place place) {
            return withClaims(service, of(service).stream().filter(claim -> !claim.isOf(place)));
        }

        Tree withClaims(String service, Stream<Claim> left) {
            var all = new TreeMap<>(claims);
            var sorted = left.sorted(Comparator.comparingLong(Claim::version)).toList();
            if (sorted.isEmpty()) {
                all.remove(service);
            } else {
                all.put(service, sorted);
            }
            return new Tree(version + 1, plan, all, reports);
        }

        List<Claim> of(String service) {
            return claims.getOrDefault(service, List.of());
        }
    }

    private record Said(Map<String, Report> reports, Map<String, Long> answers) {
        static final Said NOTHING = new Said(Map.of(), Map.of());
    }

    private static final class Machine {
        final String name;
        final TreeSet<String> running = new TreeSet<>();
        final TreeMap<String, LocalState> known = new TreeMap<>();
        int boot = 1;
        boolean on = true;
        boolean process = true;
        boolean cut;
        boolean fresh = true;
        boolean leaving;
        Tree seen;
        Losses losses = Losses.UNKNOWN;
        long heard;
        long fed;

        Machine(String name, Tree seen) {
            this.name = name;
            this.seen = seen;
        }

        int id() {
            return name.charAt(1) - '0';
        }

        Place place() {
            return new Place(name, Integer.toString(boot));
        }

        boolean isMember() {
            return on && process && !cut;
        }

        void crash() {
            on = false;
            running.clear();
            endProcess();
        }

        void endProcess() {
            process = false;
            leaving = false;
            known.clear();
            fresh = true;
        }

        void boot() {
            if (!on) {
                boot++;
            }
            on = true;
            process = true;
        }
    }

    /** With a fence device for each node, or with nothing but their watchdogs. */
    SimulatedNodes(long seed, int nodes, Rules rules, boolean watchdogs) {
        random = new Random(seed);
        this.rules = rules;
        this.watchdogs = watchdogs;
        for (int node = 1; node <= nodes; node++) {
            machines.put("n" + node, new Machine("n" + node, tree));
        }
        formRing();
    }

    private Machine machine(String name) {
        return Objects.requireNonNull(machines.get(name));
    }

    void configure(String name, RequestedState state, int options) {
        var resource = new ResourceConfig("sim", name, state, 1, 1, true, Map.of("options", "" + options));
        resources.put(resource.id(), resource);
    }

    // ---- what happens

    /** From now on services do what they are told. */
    void calm() {
        calm = true;
    }

    void ask(Request request) {
        tree = tree.with(request.in(tree.plan()));
    }

    void cut(String node) {
        if (members() > machines.size() / 2 + 1) {
            machine(node).cut = true;
            formRing();
        }
    }

    void heal(String node) {
        machine(node).cut = false;
        formRing();
    }

    void crash(String node) {
        if (members() > machines.size() / 2 + 1) {
            machine(node).crash();
            formRing();
        }
    }

    /** In order: it goes when its services have gone. */
    void switchOff(String node) {
        machine(node).leaving = machine(node).isMember() && members() > machines.size() / 2 + 1;
    }

    void endProcess(String node) {
        if (members() > machines.size() / 2 + 1) {
            machine(node).endProcess();
            formRing();
        }
    }

    void boot(String node) {
        machine(node).boot();
        formRing();
    }

    private void formRing() {
        ring += 4;
        var members = machines.values().stream()
                .filter(Machine::isMember)
                .map(Machine::id)
                .collect(Collectors.toSet());
        machines.values()
                .forEach(machine -> machine.losses = machine.losses.next(ring, machine.isMember(), members, now));
    }

    /** A second is over, and with it the patience of a watchdog. */
    void tick() {
        now += TimeUnit.SECONDS.toNanos(1);
        if (watchdogs) {
            machines.values().stream()
                    .filter(machine -> machine.on && !machine.isMember())
                    .filter(machine -> since(machine.fed).compareTo(LEASE.watchdog()) > 0)
                    .forEach(Machine::crash);
        }
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(now - nanos);
    }

    private long members() {
        return machines.values().stream().filter(Machine::isMember).count();
    }

    /** A node that is a member does what it has to, by what it sees. */
    void act(String node) {
        var machine = machine(node);
        if (!machine.isMember()) {
            if (watchdogs && machine.on && machine.process) {
                guard(machine);
            }
            return;
        }
        machine.fed = now;
        if (machine.fresh) {
            forgetOldBoots(machine);
        }
        if (random.nextInt(3) > 0 || LEASE.isOver(since(machine.heard))) {
            machine.seen = tree;
            machine.heard = now;
        }
        var services = new TreeSet<>(resources.keySet());
        services.addAll(machine.seen.claims().keySet());
        if (machine.leaving) {
            services.forEach(service -> leave(machine, service));
        } else {
            services.forEach(service -> serve(machine, service));
        }
        var reports = new TreeMap<String, Report>();
        var answers = new TreeMap<String, Long>();
        machine.known.forEach((service, state) -> {
            state.report().ifPresent(report -> reports.put(service, report));
            answers.put(service, state.answered());
        });
        var said = new Said(reports, answers);
        if (!said.equals(tree.reports().get(node))) {
            write(machine, tree.with(node, said));
        }
        if (node.equals(master())) {
            lead(machine);
        }
        if (machine.leaving
                && random.nextBoolean()
                && tree.claims().values().stream()
                        .flatMap(List::stream)
                        .noneMatch(claim -> claim.isOf(machine.place()))) {
            crash(node);
        }
    }

    private void leave(Machine machine, String service) {
        var known = machine.known.getOrDefault(service, LocalState.UNKNOWN);
        switch (Duty.ofLeaving(machine.seen.of(service), machine.place(), known)) {
            case STOP -> machine.known.put(service, known.stopped(stop(machine, service)));
            case RELEASE -> {
                write(machine, tree.without(service, machine.place()));
                machine.known.put(service, known.released());
            }
            default -> {}
        }
    }

    /** A node that is cut off. */
    private void guard(Machine machine) {
        boolean runs = false;
        if (LEASE.isOver(since(machine.heard))) {
            for (var service : machine.seen.claims().keySet()) {
                var known = machine.known.getOrDefault(service, LocalState.UNKNOWN);
                if (machine.seen.of(service).stream().anyMatch(claim -> claim.isOf(machine.place()))
                        && known.mayRun()) {
                    machine.known.put(service, known.stopped(stop(machine, service)));
                    runs |= machine.known.get(service).mayRun();
                }
            }
        }
        if (!runs || !LEASE.isOverdue(since(machine.heard))) {
            machine.fed = now;
        }
    }

    private void forgetOldBoots(Machine machine) {
        write(machine, tree.with(machine.name, Said.NOTHING));
        for (var service : List.copyOf(tree.claims().keySet())) {
            for (var claim : tree.of(service)) {
                if (claim.node().equals(machine.name) && !claim.isOf(machine.place())) {
                    write(machine, tree.without(service, new Place(claim.node(), claim.boot())));
                }
            }
        }
        machine.fresh = false;
    }

    private void write(Machine machine, Tree next) {
        tree = next;
        machine.seen = next;
    }

    private void serve(Machine machine, String service) {
        var known = machine.known.getOrDefault(service, LocalState.UNKNOWN);
        var resource = resources.get(service);
        var options = resource == null ? null : resource.options();
        var claims = machine.seen.of(service);
        var assignment = machine.seen.plan().services().get(service);
        var duty = Duty.of(assignment, options, claims, machine.place(), known);
        var next = switch (duty) {
            case NONE, RESUME -> known;
            case PROBE ->
                known.probed(look(machine, service), MAX_FAILURES)
                        .answering(assignment == null ? 0 : assignment.question());
            case CLAIM -> {
                write(
                        machine,
                        tree.withClaim(
                                service,
                                new Claim(
                                        machine.name,
                                        machine.place().boot(),
                                        tree.version() + 1,
                                        Objects.requireNonNull(options))));
                yield known;
            }
            case START -> known.started(start(machine, service), MAX_FAILURES);
            case STOP -> known.stopped(stop(machine, service));
            case RELEASE -> {
                write(machine, tree.without(service, machine.place()));
                yield known.released();
            }
        };
        machine.known.put(service, next);
        assertThat(runsOn(service)).as(service).hasSizeLessThan(2);
    }

    private static ResourceAnswer look(Machine machine, String service) {
        return machine.running.contains(service) ? new ResourceAnswer.Running() : new ResourceAnswer.Stopped();
    }

    private ResourceAnswer start(Machine machine, String service) {
        boolean works = calm || random.nextInt(10) > 0;
        if (works || random.nextBoolean()) {
            machine.running.add(service);
        }
        return works ? new ResourceAnswer.Running() : new ResourceAnswer.Failed("simulated", Remedy.HERE);
    }

    private ResourceAnswer stop(Machine machine, String service) {
        if (!calm && random.nextInt(10) == 0) {
            return new ResourceAnswer.Failed("simulated", Remedy.HERE);
        }
        machine.running.remove(service);
        return new ResourceAnswer.Stopped();
    }

    // ---- the master

    private String master() {
        return machines.values().stream()
                .filter(Machine::isMember)
                .filter(machine -> !machine.leaving)
                .map(machine -> machine.name)
                .findFirst()
                .orElse("");
    }

    private void lead(Machine machine) {
        var nodes = new TreeMap<String, NodeView>();
        machines.forEach((name, node) -> {
            var said = machine.seen.reports().getOrDefault(name, Said.NOTHING);
            nodes.put(
                    name,
                    node.isMember()
                            ? new NodeView(Presence.ONLINE, !node.leaving, said.reports(), said.answers(), "")
                            : NodeView.silent(Presence.MISSING, ""));
        });
        var plan = Manager.plan(
                new World(tree.version(), resources, rules, nodes, machine.seen.claims()), machine.seen.plan());
        if (!plan.equals(tree.plan())) {
            write(machine, tree.with(plan));
        }
        plan.services().values().stream()
                .filter(assignment -> assignment.state() == ServiceState.FENCE && random.nextInt(4) == 0)
                .map(Assignment::node)
                .distinct()
                .filter(name -> !machine(name).isMember())
                .filter(name ->
                        !watchdogs || machine.losses.of(machine(name).id(), now).compareTo(LEASE.end()) >= 0)
                .forEach(this::fence);
    }

    private void fence(String name) {
        long before = tree.version();
        if (watchdogs) {
            assertThat(machine(name).running).as("what runs on " + name).isEmpty();
        } else {
            machine(name).crash();
        }
        for (var service : List.copyOf(tree.claims().keySet())) {
            tree = tree.withClaims(
                    service,
                    tree.of(service).stream().filter(claim -> !claim.node().equals(name) || claim.version() > before));
        }
    }

    // ---- what is true

    List<String> runsOn(String service) {
        return machines.values().stream()
                .filter(machine -> machine.running.contains(service))
                .map(machine -> machine.name)
                .toList();
    }

    String text() {
        return tree.plan() + "\n" + tree.claims() + "\n" + tree.reports() + "\n"
                + machines.values().stream()
                        .map(machine -> machine.place() + " " + machine.isMember() + machine.running + machine.known)
                        .collect(Collectors.joining("\n"));
    }

    List<String> names() {
        return new ArrayList<>(machines.keySet());
    }
}

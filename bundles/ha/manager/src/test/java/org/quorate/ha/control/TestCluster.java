package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.ha.HaService;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Duty;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Place;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.TreeException;

/** Controllers with the default settings in one quorate ring, on a clock that the test advances. Fails if a service runs twice. */
final class TestCluster {
    enum Fencing {
        DEVICES,
        WATCHDOGS,
        BOTH,
        NONE;

        boolean hasDevices() {
            return this == DEVICES || this == BOTH;
        }

        boolean hasWatchdogs() {
            return this == WATCHDOGS || this == BOTH;
        }
    }

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Settings SETTINGS = new Settings(
            new Absences.Patience(Duration.ofSeconds(20), MINUTE.multipliedBy(3), MINUTE.multipliedBy(5)),
            Duration.ofSeconds(10),
            new Lease(MINUTE, MINUTE, MINUTE));

    final MemoryStore.Files files = new MemoryStore.Files();
    final Map<String, Ports.Proof> proofs = new HashMap<>();
    /** The node of each guest. */
    final Map<String, String> locations = new HashMap<>();

    /** What the file system knows about absent nodes. */
    final List<AbsentNode> absent = new ArrayList<>();

    /** The calls of the fence devices, such as {@code reboot n2}. */
    final List<String> fenceCalls = new ArrayList<>();

    OptionalLong addressesChanged = OptionalLong.empty();

    private final List<Node> nodes = new ArrayList<>();
    private final List<Runnable> pending = new ArrayList<>();
    private final Fencing fencing;
    private final Set<Partition.Trait> traits;
    private long seconds = 1;
    private long stamps;
    private long ring = 4;

    /** Starts the nodes, with one service on each. */
    TestCluster(int size, Fencing fencing, Partition.Trait... traits) {
        this.fencing = fencing;
        this.traits = Set.of(traits);
        for (int id = 1; id <= size; id++) {
            nodes.add(new Node(id));
            add("test:" + id);
        }
        nodes.forEach(Node::startProcess);
        run(30);
        assertThat(nodes).allMatch(node -> node.services.equals(Set.of("test:" + node.id)));
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    void add(String service) {
        files.resources += service.replace(":", ": ") + "\n\n";
    }

    void run(int duration) {
        for (int i = 0; i < duration; i++) {
            seconds++;
            var due = List.copyOf(pending);
            pending.clear();
            due.forEach(Runnable::run);
            nodes.stream().filter(node -> node.member).forEach(Node::tick);
        }
    }

    /** Passes a second without a poll. */
    void delay() {
        seconds++;
    }

    List<String> hosts(String service) {
        return nodes.stream()
                .filter(node -> node.services.contains(service))
                .map(node -> node.name)
                .toList();
    }

    /** A machine and its process. */
    final class Node implements Ports.Host, Ports.Agents, Ports.Devices, Ports.WatchdogDevice {
        final Set<String> services = new TreeSet<>();
        final TestGuests guests = new TestGuests(this, locations, pending::add);
        final MemoryStore store = new MemoryStore(files);
        Controller controller;
        boolean member;
        boolean hung;
        boolean starting;
        boolean lacksHa;
        boolean stopsFail;
        boolean armed;
        int guestCalls;
        int wakes;

        /** Counts the passes over all services. */
        int passes;

        /** The methods of the watchdog that fail. */
        Set<String> watchdogFaults = Set.of();

        private final int id;
        private final String name;
        private long heartbeats;
        private long leftSeconds;

        Node(int id) {
            this.id = id;
            this.name = "n" + id;
            this.controller = newController();
        }

        void startProcess() {
            member = true;
            ring += 4;
            controller = newController();
        }

        private Controller newController() {
            Optional<Ports.WatchdogDevice> watchdog = fencing.hasWatchdogs() ? Optional.of(this) : Optional.empty();
            return new Controller(new Place(name, "boot"), SETTINGS, new Ports(this, store, this, this, watchdog));
        }

        private void tick() {
            try {
                if (!hung && !starting && !lacksHa) {
                    controller.poll();
                }
            } catch (TreeException | InterruptedException e) {
                assertThat(store.frozen).as("%s", e).isTrue();
            }
            controller.renewLease(nanos(), partition());
            controller.guard();
        }

        /** Ends the process in order. */
        void exit() {
            try {
                controller.announceExit();
            } catch (TreeException | InterruptedException e) {
                assertThat(store.frozen).as("%s", e).isTrue();
            }
            controller.exit(!controller.beginExit());
            leave();
        }

        void leave() {
            member = false;
            leftSeconds = seconds;
            ring += 4;
        }

        void powerOff() {
            services.clear();
            if (member) {
                leave();
            }
        }

        HaService status(String service) {
            return controller.status().services().stream()
                    .filter(each -> each.id().equals(service))
                    .findFirst()
                    .orElseThrow();
        }

        @Override
        public long nanos() {
            return Duration.ofSeconds(seconds).toNanos();
        }

        @Override
        public long stamp() {
            return ++stamps;
        }

        @Override
        public void log(Level level, String message) {}

        @Override
        public void wake() {
            wakes++;
        }

        @Override
        public Partition partition() {
            var all = nodes.stream()
                    .map(node ->
                            new Partition.Node(node.name, node.id, 1, node.member ? 1 : 0, node.member, node.member))
                    .toList();
            return new Partition(ring, true, all, traits.contains(Partition.Trait.DEVICE_VOTE) ? 1 : 0, traits);
        }

        @Override
        public List<AbsentNode> absentNodes() {
            return absent;
        }

        @Override
        public Duration lostFor(int nodeId) {
            return Duration.ofSeconds(node(nodeId).member ? 0 : seconds - node(nodeId).leftSeconds);
        }

        @Override
        public OptionalLong addressesChanged() {
            return addressesChanged;
        }

        @Override
        public void sendHeartbeat() {
            heartbeats++;
        }

        @Override
        public long heartbeat(int nodeId) {
            return node(nodeId).heartbeats;
        }

        @Override
        public boolean lacksHa(int nodeId) {
            return node(nodeId).lacksHa;
        }

        @Override
        public boolean isStarting(int nodeId) {
            return node(nodeId).starting;
        }

        @Override
        public void expel(int nodeId, String reason) {
            pending.add(() -> {
                node(nodeId).exit();
                if (fencing.hasWatchdogs()) {
                    node(nodeId).powerOff();
                }
            });
        }

        @Override
        public Ports.Guests guests() {
            return guests;
        }

        @Override
        public boolean isMissing(String service) {
            return false;
        }

        @Override
        public boolean isAwaited(String service) {
            passes += service.equals("vm:100") ? 1 : 0;
            return false;
        }

        @Override
        public void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done) {
            guestCalls += locations.containsKey(service) ? 1 : 0;
            if (duty == Duty.START) {
                assertThat(guests.lacks(service))
                        .as("a start of %s without storage", service)
                        .isFalse();
                services.add(service);
                assertThat(hosts(service)).containsExactly(name);
            } else if (duty == Duty.STOP && !stopsFail) {
                services.remove(service);
            }
            pending.add(() -> done.accept(
                    services.contains(service) ? new ResourceAnswer.Running() : new ResourceAnswer.Stopped()));
        }

        @Override
        public void begin(String victim, boolean reboot, Consumer<String> done) {
            var target = node(Integer.parseInt(victim.substring(1)));
            assertThat(target.member).as("%s is a member", victim).isFalse();
            fenceCalls.add((reboot ? "reboot " : "off ") + victim);
            if (fencing.hasDevices()) {
                target.powerOff();
                proofs.put(victim, new Ports.Proof(name, files.version));
            }
            done.accept(fencing.hasDevices() ? "" : "no device");
        }

        @Override
        public Set<String> nodes() {
            return nodes.stream()
                    .filter(_ -> fencing.hasDevices())
                    .map(node -> node.name)
                    .collect(Collectors.toSet());
        }

        @Override
        public Optional<Ports.Proof> proof(String node) {
            return Optional.ofNullable(proofs.get(node));
        }

        @Override
        public void selfFenced(String node, long version) {
            proofs.put(node, new Ports.Proof(name, version, true));
        }

        private void callWatchdog(String method) throws IOException {
            if (watchdogFaults.contains(method)) {
                throw new IOException(method + " failed");
            }
        }

        @Override
        public Duration timeout() throws IOException {
            callWatchdog("timeout");
            return MINUTE;
        }

        @Override
        public void start() throws IOException {
            callWatchdog("start");
            armed = true;
        }

        @Override
        public void feed() throws IOException {
            callWatchdog("feed");
        }

        @Override
        public void stop() {
            armed = false;
        }
    }
}

package quorate.notifications.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.events.Event;
import org.quorate.events.EventCursor;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.Timeline;

/** Runs the core of five nodes under crashes of the leader, partitions and a failing target. One step is a second. */
@Tag("slow")
class SimulationTest {
    private static final Gson JSON = new Gson();
    private static final Policy POLICY = new Policy(15_000, 120_000, 6, 200_000);
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final Set<String> TARGETS = Set.of("flaky", "dead");
    private static final int EPOCH_SECONDS = 100;

    private final Random random = new Random();
    private final List<Timeline.Entry> events = new ArrayList<>();
    private final List<String> incidents = new ArrayList<>();
    private final List<Notification> received = new ArrayList<>();
    private final Map<String, QuorumWatch> watches = new TreeMap<>();
    private final Map<String, Long> positions = new HashMap<>();
    private Collection<List<String>> partitions = List.of(NODES);
    private Ledger ledger = new Ledger();
    private String stored = JSON.toJson(ledger);
    private int unrecordedDeliveries;
    private long skew;
    private long now;

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("quorate.long") ? 300 : 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyIncidentAndEveryMinorityIsReportedOnce(long seed) {
        random.setSeed(seed * 7919);
        NODES.forEach(node -> watches.put(node, new QuorumWatch(node)));
        epoch(1, false);
        for (int round = 0; round < 15; round++) {
            epoch(1 + random.nextInt(3), true);
        }
        for (int round = 0; round < 8; round++) {
            epoch(1, false);
        }

        var distinct = received.stream().distinct().toList();
        assertThat(distinct).extracting(Notification::id).doesNotHaveDuplicates();
        assertThat(received.size() - distinct.size()).as("repeats").isLessThanOrEqualTo(unrecordedDeliveries);
        var text = distinct.stream()
                .map(message -> message.title() + "\n" + message.text())
                .collect(Collectors.joining());
        assertThat(incidents).isNotEmpty().allSatisfy(title -> assertThat(text).containsOnlyOnce(title));
    }

    private List<String> majority() {
        return partitions.stream().filter(part -> part.size() > 2).findFirst().orElse(List.of());
    }

    /** A minority is reported unless one of its nodes was already without quorum. */
    private void epoch(int parts, boolean faults) {
        var hadQuorum = majority();
        partitions = NODES.stream()
                .collect(Collectors.groupingBy(_ -> random.nextInt(parts)))
                .values();
        changeLeader();
        var reported = new ArrayList<List<String>>();
        for (int second = 0; second < EPOCH_SECONDS; second++) {
            now += 1000;
            if (faults && random.nextInt(30) == 0) {
                incident();
            }
            partitions.forEach(part -> watch(part, reported));
            if (!majority().isEmpty()) {
                lead(faults);
            }
        }
        assertThat(reported)
                .containsExactlyInAnyOrderElementsOf(partitions.stream()
                        .filter(part -> part.size() <= 2 && hadQuorum.containsAll(part))
                        .toList());
    }

    /** Each node sees the claims of the previous second, and now and then misses its turn. */
    private void watch(List<String> part, List<List<String>> reported) {
        var claims = part.stream()
                .collect(Collectors.toMap(
                        node -> node,
                        node -> Objects.requireNonNull(watches.get(node)).claim()));
        watches.forEach((node, watch) -> {
            var peers = new HashMap<>(claims);
            if (peers.remove(node) != null && random.nextInt(5) > 0) {
                watch.observe(part.size() > 2, peers, POLICY, now).ifPresent(outage -> reported.add(outage.nodes()));
            }
        });
    }

    private void incident() {
        var victim = "<" + incidents.size() + ">";
        var node = NODES.get(random.nextInt(NODES.size()));
        var time = Instant.ofEpochMilli(now);
        for (var type : List.of("fence.confirmed", "ha.recovered")) {
            var what = Occurrence.of(type, Severity.WARNING, type)
                    .with("target", victim)
                    .with("from", victim);
            events.add(new Timeline.Entry(time, new Event("e" + events.size(), time, events.size(), 0, node, what)));
        }
        incidents.add(victim + " was fenced; failover from " + victim);
    }

    /** The leader can crash before it has stored a decision, or after a delivery that it has not yet stored. */
    private void lead(boolean faults) {
        long clock = now + skew;
        var reachable = majority();
        var news = events.stream()
                .filter(entry -> reachable.contains(entry.event().node())
                        && entry.event().clock()
                                > positions.getOrDefault(entry.event().node(), -1L))
                .toList();
        news.forEach(entry -> positions.put(entry.event().node(), entry.event().clock()));
        ledger.receive(
                new Timeline(news, List.of(), List.of(), false), new EventCursor(Instant.EPOCH, positions), clock);
        ledger.takeDue(POLICY, clock).forEach(message -> ledger.post(message, TARGETS, POLICY, clock));
        var started = ledger.start(TARGETS, POLICY, clock); // the attempts for "dead" never return
        if (faults && random.nextInt(20) == 0) {
            changeLeader();
            return;
        }
        stored = JSON.toJson(ledger);
        var message = started.get("flaky");
        if (message == null) {
            return;
        }
        var kind = faults ? Outcome.Kind.values()[random.nextInt(3)] : Outcome.Kind.DELIVERED;
        if (kind == Outcome.Kind.DELIVERED) {
            received.add(message);
            if (faults && random.nextInt(10) == 0) {
                unrecordedDeliveries++;
                changeLeader();
                return;
            }
        }
        ledger.finished("flaky", new Outcome(kind, kind == Outcome.Kind.DELIVERED ? "" : "refused"), clock);
        stored = JSON.toJson(ledger);
    }

    private void changeLeader() {
        skew = random.nextInt(-5000, 5000);
        ledger = Objects.requireNonNull(JSON.fromJson(stored, Ledger.class));
        positions.clear();
        positions.putAll(ledger.resume(0).positions());
    }
}

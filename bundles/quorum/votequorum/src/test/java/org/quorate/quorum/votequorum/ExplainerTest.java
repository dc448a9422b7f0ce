package org.quorate.quorum.votequorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.spi.quorum.Abstention;

/**
 * Situations and what is said of them, in {@code explanations.txt}. A situation is a line as in {@code 3 nodes, wait_for_all: 1;
 * rings 1 2 3, 1 2; without 2}: what is configured, the rings one after the other, in which those who are missing have died, and who
 * is supposed to fail besides. The first node of the last ring explains.
 */
class ExplainerTest {
    private static final String SITUATION = "= ";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @Test
    void eachSituationIsExplainedAsItIsWritten() throws Exception {
        var written =
                Files.readAllLines(Path.of(Objects.requireNonNull(ExplainerTest.class.getResource("/explanations.txt"))
                        .toURI()));
        var explained = new ArrayList<String>();
        for (var line : written) {
            if (line.startsWith(SITUATION)) {
                explained.add(explained.isEmpty() ? line : "\n" + line);
                explained.add(explained(line.substring(SITUATION.length()), explained.size()));
            }
        }
        var text = String.join("\n", explained);
        Files.writeString(Path.of("target/explanations.txt"), text + "\n");
        assertThat(explained).hasSizeGreaterThanOrEqualTo(2 * 40);
        assertThat(text).isEqualTo(String.join("\n", written));
    }

    private String explained(String situation, int number) throws Exception {
        var parts = Stream.of(situation.split(";")).map(String::strip).toList();
        var configured = parts.getFirst().split(", ");
        int nodes = Integer.parseInt(configured[0].split(" ")[0]);
        var quorum = Stream.concat(
                        Stream.of("provider: corosync_votequorum"), Arrays.stream(configured, 1, configured.length))
                .toArray(String[]::new);
        var ring = new FakeRing();
        var engines = new ArrayList<VotequorumEngine>();
        var explainers = new ArrayList<Explainer>();
        for (int id = 1; id <= nodes; id++) {
            var configuration = Nodes.configuration(id, nodes, quorum);
            var engine = new VotequorumEngine(configuration, Nodes.home(folder.resolve(number + "." + id)));
            var memory = new CountMemory();
            engine.addListener(memory);
            engines.add(engine);
            explainers.add(new Explainer(configuration, memory, new DeviceReports()));
        }
        int first = 1;
        for (var members : parts.get(1).substring("rings ".length()).split(", ")) {
            var ids = ids(members);
            for (int id = 1; id <= nodes; id++) {
                ring.set(id, engines.get(id - 1), ids.contains(id));
            }
            ring.form();
            first = ids.getFirst();
        }
        var without = parts.size() > 2 ? ids(parts.get(2).substring("without ".length())) : List.<Integer>of();
        var explanation = explainers.get(first - 1).explain(Set.copyOf(without));
        engines.forEach(VotequorumEngine::close);
        return text(explanation);
    }

    private static List<Integer> ids(String text) {
        return Stream.of(text.split(" ")).map(Integer::valueOf).toList();
    }

    private static String text(QuorumExplanation explanation) {
        var text =
                new StringBuilder(explanation.quorate() ? "quorate: " : "not quorate: ").append(explanation.reason());
        text.append("\nvotes: ")
                .append(explanation.sources().stream()
                        .map(source -> source.name()
                                + (source.counted() ? "" : " missing")
                                + (!source.counted() && source.lastProof().isPresent() ? ", once counted" : ""))
                        .collect(Collectors.joining("; ")));
        if (explanation.quorate()) {
            text.append("\nmay fail: ").append(explanation.tolerated());
        }
        if (!explanation.fatal().isEmpty()) {
            text.append("\nmust not fail: ").append(String.join(", ", explanation.fatal()));
        }
        explanation.remedies().forEach(remedy -> text.append("\nhelps: ").append(remedy));
        return text.toString();
    }

    @Test
    void whyThisNodeDoesNotVoteIsSaid() throws Exception {
        Abstention reason = () -> "its tree is an old copy";
        var configuration = Nodes.configuration(1, 2, "provider: corosync_votequorum");
        var engine = new VotequorumEngine(configuration, Nodes.home(folder));
        var memory = new CountMemory();
        var explainer = new Explainer(configuration, memory, new DeviceReports());
        engine.addAbstention(reason);
        engine.addListener(memory);
        explainer.addAbstention(reason);
        var ring = new FakeRing();
        ring.attach(1, engine);
        ring.form();
        assertThat(explainer.explain(Set.of()).reason())
                .endsWith("; this node casts no votes: its tree is an old copy");
        engine.close();
    }

    @Test
    void aMemberThatCannotStoreChangesIsNoReserve() throws Exception {
        var one = withFullDisks(3, Set.of(2), Set.of());
        assertThat(one.quorate()).isTrue();
        assertThat(one.reason()).endsWith("; n2 cannot store changes");
        assertThat(one.tolerated()).isZero();
        assertThat(one.fatal()).containsExactly("n1", "n3");
        assertThat(one.blocked()).containsExactly("writes to the cluster file system on n2");
        assertThat(one.remedies()).containsExactly("repair n2: the disk is full");

        assertThat(withFullDisks(5, Set.of(2), Set.of()).tolerated()).isEqualTo(1);
        assertThat(withFullDisks(3, Set.of(2), Set.of(2)).blocked()).isEmpty();
        for (var stopped : List.of(withFullDisks(3, Set.of(2, 3), Set.of()), withFullDisks(3, Set.of(2), Set.of(3)))) {
            assertThat(stopped.quorate()).isTrue();
            assertThat(stopped.tolerated()).isZero();
            assertThat(stopped.blocked()).contains("acquiring cluster locks");
        }
    }

    private QuorumExplanation withFullDisks(int nodes, Set<Integer> full, Set<Integer> without) throws Exception {
        var ring = new FakeRing();
        var memory = new CountMemory();
        var engines = new ArrayList<VotequorumEngine>();
        for (int id = 1; id <= nodes; id++) {
            engines.add(new VotequorumEngine(
                    Nodes.configuration(id, nodes, "provider: corosync_votequorum"),
                    Nodes.home(Files.createTempDirectory(folder, "node"))));
            ring.attach(id, engines.getLast());
        }
        engines.getFirst().addListener(memory);
        ring.form();
        var explainer = new Explainer(
                Nodes.configuration(1, nodes, "provider: corosync_votequorum"), memory, new DeviceReports());
        explainer.addImpairments(() -> full.stream().collect(Collectors.toMap(id -> id, _ -> "the disk is full")));
        var explanation = explainer.explain(without);
        engines.forEach(VotequorumEngine::close);
        return explanation;
    }

    @Test
    void aLoopbackAddressOfThisNodeIsTheOnlyRemedy() throws Exception {
        assertThat(remediesAlone("127.0.1.1", "192.0.2.2", "192.0.2.3"))
                .singleElement()
                .asString()
                .startsWith(
                        "ring0_addr of this node (n1) resolves to the loopback address 127.0.1.1, which n2, n3 cannot reach");
    }

    @Test
    void aLoopbackAddressOfAnotherNodeIsNamed() throws Exception {
        assertThat(remediesAlone("192.0.2.1", "127.0.1.1", "192.0.2.3"))
                .anyMatch(remedy -> remedy.startsWith("ring0_addr of n2 resolves to the loopback address"))
                .anyMatch(remedy -> remedy.startsWith("start or connect"))
                .noneMatch(remedy -> remedy.contains("pvecm expected"));
    }

    @Test
    void loopbackIsNotBlamedWhileALinkIsUsable() throws Exception {
        var usual = remediesAlone("192.0.2.1", "192.0.2.2", "192.0.2.3");
        assertThat(usual).anyMatch(remedy -> remedy.startsWith("pvecm expected 1"));
        assertThat(remediesAlone("127.0.0.1", "127.0.0.2", "127.0.0.3")).isEqualTo(usual);
        assertThat(remediesAlone("127.0.1.1 192.0.2.11", "192.0.2.2 192.0.2.12", "192.0.2.3 192.0.2.13"))
                .isEqualTo(usual);
    }

    private List<String> remediesAlone(String... addresses) throws Exception {
        var configuration = Nodes.resolvedTo(Nodes.configuration(1, 3, "provider: corosync_votequorum"), addresses);
        var engine = new VotequorumEngine(configuration, Nodes.home(Files.createTempDirectory(folder, "node")));
        var memory = new CountMemory();
        engine.addListener(memory);
        var ring = new FakeRing();
        ring.attach(1, engine);
        ring.form();
        var remedies = new Explainer(configuration, memory, new DeviceReports())
                .explain(Set.of())
                .remedies();
        engine.close();
        return remedies;
    }

    @Test
    void beforeAnythingIsCountedItSaysSo() throws Exception {
        var explainer = new Explainer(
                Nodes.configuration(1, 3, "provider: corosync_votequorum"), new CountMemory(), new DeviceReports());
        var explanation = explainer.explain(Set.of());
        assertThat(explanation.quorate()).isFalse();
        assertThat(explanation.reason()).contains("no votes are counted yet");
        assertThat(explanation.blocked()).isNotEmpty();
    }

    @Test
    void aNodeThatDoesNotExistIsNamed() throws Exception {
        var explainer = new Explainer(
                Nodes.configuration(1, 3, "provider: corosync_votequorum"), new CountMemory(), new DeviceReports());
        assertThatThrownBy(() -> explainer.explain(Set.of(7)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("unknown node 7; the nodes are 1, 2, 3");
    }
}

package org.quorate.shell.result;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.shell.FaultyPlugin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.containment.PluginFaults;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingId;
import org.quorate.ring.RingPhase;
import org.quorate.ring.RingStatus;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.status.NodeValues;

@Tag("slow")
class ResultConverterTest {
    private static final List<LinkStatus> LINKS =
            List.of(new LinkStatus(0, 1, "127.1.1.1", true), new LinkStatus(0, 2, "127.1.1.2", false));

    @Test
    void aListBecomesATableWithoutBlanksAtTheEnd() {
        assertThat(ResultConverter.text(LINKS)).isEqualTo("""
                        Link  Node  Address    State
                        0     1     127.1.1.1  connected
                        0     2     127.1.1.2  disconnected
                        """);
    }

    @Test
    void linksThatAreMeasuredShowHowGoodTheyAre() {
        var quality = new LinkQuality(true, true, 1500, 1458, 221_000, 12_340, 0.025, 9, 8, 0);
        var links = List.of(
                new LinkStatus(0, 1, "127.1.1.1", true), new LinkStatus(0, 2, "127.1.1.2", true, Optional.of(quality)));
        assertThat(ResultConverter.text(links)).isEqualTo("""
                        Link  Node  Address    RTT       Jitter    Loss  MTU   State
                        0     1     127.1.1.1  -         -         -     -     connected
                        0     2     127.1.1.2  0.221 ms  0.012 ms  2.5%  1500  connected, used
                        """);
    }

    @Test
    void theRingIsALineForEachValueAndCounter() {
        var counters = new TreeMap<String, Long>();
        counters.put("token_rx", 17L);
        var status = new RingStatus(
                2, new RingId(1, 20), List.of(1, 2), RingPhase.OPERATIONAL, Optional.of("udpu"), LINKS, counters);
        assertThat(ResultConverter.text(status)).isEqualTo("""
                        Ring ID:          1.14
                        Phase:            operational
                        Node ID:          2
                        Members:          1 2
                        Transport:        udpu
                        token_rx:         17
                        """);
    }

    @Test
    void nodesShowTheirValues() {
        var node = new NodeValues(1, "hp1", true, Optional.of("192.0.2.1"), new TreeMap<>(Map.of("tasklist", 3)));
        assertThat(ResultConverter.text(List.of(node))).endsWith("1   hp1   online  192.0.2.1  tasklist (3)\n");
    }

    @Test
    void theStateOfANodeIsForPrograms() {
        var state = new NodeState(
                "n1",
                false,
                17,
                "1.4",
                "OPERATIONAL",
                List.of(1, 2),
                true,
                "synced",
                Optional.of(Path.of("/x/pve")),
                true);
        assertThat(ResultConverter.text(state)).isEqualTo("""
                        name=n1
                        alone=no
                        pid=17
                        ring=1.4
                        phase=OPERATIONAL
                        members=1,2
                        quorate=yes
                        tree=synced
                        mount=/x/pve
                        mounted=yes
                        """);
    }

    @Test
    void otherResultsAreRenderedByTheirBundle() {
        var converter = new ResultConverter();
        converter.renderers = List.of(
                _ -> Optional.empty(),
                result -> ResultRenderer.listOf(Duration.class, result).map(list -> list.size() + " durations\n"));
        assertThat(converter.format(List.of(Duration.ZERO), 0, converter)).isEqualTo("1 durations");
        assertThat(converter.format(List.of("a"), 0, converter)).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void aFaultyRendererIsRecordedAndSkipped(FaultyPlugin.Bug bug) {
        PluginFaults.clear(FaultyPlugin.class.getName());
        try (var plugin = new FaultyPlugin(bug)) {
            var converter = new ResultConverter();
            converter.renderers = List.of(plugin, _ -> Optional.of("next\n"));
            assertThat(converter.format(1, 0, converter)).isEqualTo("next");
            assertThat(PluginFaults.last(FaultyPlugin.class.getName())
                            .orElseThrow()
                            .description())
                    .startsWith("ResultRenderer.render");
        }
    }

    @Test
    void whatIsNotOursIsLeftToGogo() {
        var converter = new ResultConverter();
        assertThat(converter.format("text", 0, converter)).isNull();
        assertThat(converter.format(List.of(), 0, converter)).isNull();
        assertThat(converter.format(List.of("a"), 0, converter)).isNull();
        assertThat(converter.convert(Integer.class, "1")).isNull();
    }

    @Test
    void onlyACountThatIsNotQuorateIsTwo() {
        assertThat(ExitCodes.of(null)).isZero();
        assertThat(ExitCodes.of(LINKS)).isZero();
    }
}

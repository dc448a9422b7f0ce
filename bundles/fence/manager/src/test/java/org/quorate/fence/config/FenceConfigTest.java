package org.quorate.fence.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FenceConfigTest {
    @Test
    void aNodeHasTheParametersOfDeviceAndConnection() throws FenceConfigException {
        var nodes = FenceConfig.parse("""
                # two nodes at one strip
                device  pdu fence_apc_snmp  ip=10.0.0.9 community="a b#c" power_wait=1   # of the rack
                connect pdu node=node-a plug=3 power_wait=5
                connect pdu node=node-b plug=4 key=a=b ssl
                """).nodes();
        assertThat(nodes.keySet()).containsExactly("node-a", "node-b");
        assertThat(nodes.get("node-a"))
                .containsExactly(new Level(List.of(new Step(
                        "pdu",
                        "fence_apc_snmp",
                        Map.of("ip", "10.0.0.9", "community", "a b#c", "power_wait", "5", "plug", "3"),
                        2,
                        3))));
        assertThat(nodes.get("node-b"))
                .satisfiesExactly(level -> assertThat(level.steps().getFirst().parameters())
                        .containsEntry("key", "a=b")
                        .containsEntry("ssl", "1"));
    }

    @Test
    void devicesAreTriedInTheOrderOfTheFileAndNumberedOnesTogether() throws FenceConfigException {
        var levels = FenceConfig.parse("""
                device  ipmi fence_ipmilan
                device  pdu:1 fence_apc
                device  pdu:2 fence_apc
                connect pdu:2 node=n plug=2
                connect pdu:1 node=n plug=1
                connect ipmi node=n
                """).nodes().get("n");
        assertThat(levels)
                .map(level -> level.steps().stream().map(Step::device).toList())
                .containsExactly(List.of("ipmi"), List.of("pdu:1", "pdu:2"));
    }

    @Test
    void actionOffIsNoParameterOfTheAgentAndAConnectionOverridesIt() throws FenceConfigException {
        var nodes = FenceConfig.parse("""
                device box fence_dummy action=off
                connect box node=n2 plug=1
                connect box node=n3 action=Reboot
                """).nodes();
        assertThat(nodes)
                .containsOnly(
                        Map.entry(
                                "n2",
                                List.of(new Level(List.of(new Step(
                                        "box",
                                        "fence_dummy",
                                        Map.of("plug", "1"),
                                        1,
                                        2,
                                        true,
                                        Optional.empty(),
                                        FenceConfig.PATH))))),
                        Map.entry("n3", List.of(new Level(List.of(new Step("box", "fence_dummy", Map.of(), 1, 3))))));
    }

    @Test
    void readsAlikeWithByteOrderMarkCrlfTabsAndNoFinalNewline() throws FenceConfigException {
        var text = "device box fence_dummy action=off\nconnect box node=n2 plug=1\n";
        var saved = "\uFEFF" + text.strip().replace("\n", "\r\n").replace(' ', '\t');
        assertThat(FenceConfig.parse(saved).nodes())
                .hasSize(1)
                .isEqualTo(FenceConfig.parse(text).nodes());
    }

    @Test
    void secretsQuotesAndCommentsMayContainInvisibleCharacters() throws FenceConfigException {
        var nodes = FenceConfig.parse("device a fence_x passwd=a\u00A0b plug='c\u00A0d' # e\u00A0f\nconnect a node=n")
                .nodes();
        assertThat(nodes.get("n"))
                .satisfiesExactly(level -> assertThat(level.steps().getFirst().parameters())
                        .isEqualTo(Map.of("passwd", "a\u00A0b", "plug", "c\u00A0d")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "device a              | line 3: must be 'device NAME AGENT",
                "devise a fence_x      | line 3: 'devise' must be 'device' or 'connect'",
                "device a/b fence_x    | line 3: 'a/b' is not a valid device name",
                "device a:0 fence_x    | line 3: 'a:0' is not a valid device name",
                "device known fence_x  | line 3: device known is already defined",
                "device a fence_x =1   | line 3: a value has no key",
                "a=b password=x c=d    | line 3: 'password=***' is not a valid device name",
                "device a fence_x b b  | line 3: b is set twice",
                "device a fence_x action=on | line 3: action must be 'off' or 'reboot'",
                "device a fence_x action | line 3: action must be 'off' or 'reboot'",
                "device\u00A0a fence_x b | line 3: column 7 has the invisible character U+00A0 (NO-BREAK SPACE)",
                "\uFEFFdevice a fence_x | line 3: column 1 has the invisible character U+FEFF (BYTE ORDER MARK)",
                "Device a fence_x | line 3: 'Device' must be 'device' or 'connect'",
                "connect a node=n      | line 3: device a is not defined before this line",
                "connect known plug=1  | line 3: node=NODE is missing",
                "device a 'fence_x     | line 3: the quote ' is not closed",
                "device a fence_x \\   | line 3: the line ends with a backslash"
            })
    void aWrongLineIsNamed(String line, String problem) {
        assertThatThrownBy(() -> FenceConfig.parse("device known fence_y\n\n" + line + "\nconnect known\n"))
                .hasMessageContaining(problem)
                .hasMessageContaining("; line 4: ");
    }

    @Test
    void aFileThatRelease010AcceptedKeepsItsDevicesDespiteAnInvisibleCharacter() throws Exception {
        var config = FenceConfig.parse("device a fence_x\nconnect a node=n1\nconnect a node=n2 plug=guest\u00A0two\n");
        assertThat(config.nodes()).containsOnlyKeys("n1", "n2");
        assertThat(config.warnings()).containsOnlyKeys(3);
        assertThat(config.warnings().get(3)).contains("column 29", "U+00A0");
    }
}

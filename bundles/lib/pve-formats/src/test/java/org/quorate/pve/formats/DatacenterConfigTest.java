package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DatacenterConfigTest {
    private static DatacenterConfig parse(String text) {
        return DatacenterConfig.parse(text.getBytes(UTF_8));
    }

    @Test
    void bomCrlfAndTabsDoNotChangeTheMeaning() {
        var config = parse("\uFEFFha:\tshutdown_policy=freeze\t\r\n#next-id: lower=1\r\n"
                + "migration: secure,network=10.0.0.0/24\r\nnext-id: upper=200\r\n");
        assertThat(config.problems()).isEmpty();
        assertThat(config.options())
                .containsEntry("ha", "shutdown_policy=freeze")
                .hasSize(3);
        assertThat(config.shutdownPolicy()).isEqualTo("freeze");
        assertThat(config.migrationNetwork()).contains("10.0.0.0/24");
        assertThat(List.of(config.lowerGuestId(), config.upperGuestId())).containsExactly(100L, 200L);
    }

    @Test
    void invalidLinesAreReportedAndTheRestIsUsed() {
        var config = parse("stray\nha: x=1,shutdown_policy=freeze # note\nkeyboard: de\nkeyboard: fr\n");
        assertThat(config.problems()).extracting(FormatProblem::line).containsExactly(1, 2, 4);
        assertThat(config.shutdownPolicy()).isEqualTo("freeze");
        assertThat(config.options()).containsEntry("keyboard", "fr");
        assertThat(parse("").shutdownPolicy()).isEqualTo("conditional");
    }

    @Test
    void repeatedKeysResolveAsInTheFirstRelease() {
        var config = parse("""
                ha: shutdown_policy=migrate,shutdown_policy=freeze
                ha: shutdown_policy=failover
                migration: secure
                migration: network=192.0.2.0/24
                migration: network=198.51.100.0/24
                next-id: lower=200,upper=300
                next-id: lower=400
                """);
        assertThat(config.shutdownPolicy()).isEqualTo("freeze");
        assertThat(config.migrationNetwork()).contains("192.0.2.0/24");
        assertThat(List.of(config.lowerGuestId(), config.upperGuestId())).containsExactly(400L, 1_000_000L);
        assertThat(config.options()).containsEntry("ha", "shutdown_policy=failover");
        assertThat(config.problems()).extracting(FormatProblem::line).contains(2, 4, 5, 7);
    }

    @Test
    void theNetworkOfReplicationAppliesButNotItsType() {
        var config = parse("replication: insecure,network=192.0.2.0/24\n");
        assertThat(config.replicationNetwork()).contains("192.0.2.0/24");
        assertThat(config.migrationNetwork()).isEmpty();
        assertThat(config.check()).singleElement().asString().contains("always encrypted");
        assertThat(parse("replication: secure,network=192.0.2.0/24\n").check()).isEmpty();
    }

    @Test
    void aQuotedLineStillSetsTheShutdownPolicy() {
        assertThat(parse("ha: \"shutdown_policy=freeze\"\n").shutdownPolicy()).isEqualTo("freeze");
    }

    @Test
    void anEditKeepsTheOtherLines() throws FormatException {
        var config = parse("\uFEFF# note\r\na: 1\r\nb:  2 \r\na: 3\r\nc: 4\r\nstray");
        assertThat(new String(
                        config.with(Map.of("a", "5", "d", "6"), List.of("c")).bytes(), UTF_8))
                .isEqualTo("\uFEFF# note\r\nb:  2 \r\na: 5\r\nstray\r\nd: 6\r\n");
        assertThatThrownBy(() -> config.with(Map.of("a", "1\nb: 2"), List.of())).hasMessage("a must be one line");
    }
}

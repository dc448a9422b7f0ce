package org.quorate.shell.corosync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.shell.result.CmapValue;
import org.quorate.spi.command.CommandFailedException;

/** What is refused and how was seen at corosync 3.1.7; with all services it is compared in integration-tests. */
class KeyChangesTest {
    private final KeyChanges changes = new KeyChanges(new NodeServices());

    @TempDir
    Path folder;

    @Test
    void whatIsNoKeyOfTheNodeIsKept() throws Exception {
        changes.set("uidgid.uid.500", CmapValue.u8(true));
        assertThat(changes.others()).containsEntry("uidgid.uid.500", CmapValue.u8(true));
        changes.delete("uidgid.uid.500");
        assertThat(changes.others()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "totem.cluster_name, str, CS_ERR_ACCESS, corosync.conf",
        "totem.netmtu, u32, CS_ERR_ACCESS, corosync.conf",
        "nodelist.node.0.quorum_votes, u32, CS_ERR_ACCESS, corosync-quorumtool -v",
        "quorum.cancel_wait_for_all, u8, CS_ERR_ACCESS, wait_for_all: 0",
        "runtime.config.totem.token, u32, CS_ERR_ACCESS, read-only",
        "totem.token, str, CS_ERR_INVALID_PARAM, must be u32",
        "ab, str, CS_ERR_NAME_TOO_LONG, 3 to 255"
    })
    void whatCannotBeSetIsRefusedWithTheWayThatThereIs(String key, String type, String code, String way) {
        assertThatThrownBy(() -> changes.set(key, new CmapValue(type, "1")))
                .isInstanceOfSatisfying(
                        KeyRefusedException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining(way);
        assertThat(changes.others()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "u8, 255, 255",
        "i8, -128, -128",
        "u64, 18446744073709551615, 18446744073709551615",
        "u16, 010, 10",
        "dbl, 1.5, 1.500000",
        "str, a, a"
    })
    void aValueHasItsType(String type, String text, String value) throws CommandFailedException {
        assertThat(setting("a.key", type, text).value()).isEqualTo(new CmapValue(type, value));
    }

    @ParameterizedTest
    @CsvSource({
        "u8, 300, 300 is not valid u8 integer",
        "i8, 128, 128 is not valid i8 integer",
        "u8, x, x is not valid u8 type value",
        "flt, x, x is not valid flt type value",
        "wrong, 1, Unknown type wrong"
    })
    void aWrongValueIsNamedAsByCorosync(String type, String text, String message) {
        assertThatThrownBy(() -> setting("a.key", type, text)).hasMessage(message);
    }

    @Test
    void bytesComeFromAFileOrTheInput() throws Exception {
        var input = new ByteArrayInputStream(new byte[] {'v', 'm', '\n', -1});
        assertThat(KeySetting.of(List.of("a.key", "bin", "-"), input).value())
                .isEqualTo(new CmapValue("bin", "vm\\x0A\\xFF"));
        assertThatThrownBy(() -> setting("a.key", "bin", folder.resolve("none").toString()))
                .hasMessageStartingWith("Can't open input file");
    }

    @Test
    void aFileSetsAndDeletesOrDoesNothing() throws Exception {
        assertThat(KeySetting.ofFile(file("# those of a script\nmy.a str x\n\n^my.b\n^^other. u8 1\n")))
                .containsExactly(
                        new KeySetting.Set("my.a", CmapValue.str("x")),
                        new KeySetting.Delete("my.b"),
                        new KeySetting.DeletePrefix("other."));
        assertThatThrownBy(() -> KeySetting.ofFile(file("my.a str x\nmy.b u8\n")))
                .hasMessage("Both type and value for key my.b are required");
    }

    @Test
    void clearedCountersBeginAnewAndMeasuresStay() {
        var now = new TreeMap<String, CmapValue>();
        now.put("stats.srp.orf_token_rx", CmapValue.u64(12));
        now.put("stats.knet.node2.link0.tx_total_packets", CmapValue.u64(7));
        now.put("stats.knet.node2.link0.mtu", CmapValue.u32(1458));
        var cleared = new ClearedCounters();
        cleared.clear("knet", now);
        assertThat(cleared.since(now))
                .containsEntry("stats.srp.orf_token_rx", CmapValue.u64(12))
                .containsEntry("stats.knet.node2.link0.tx_total_packets", CmapValue.u64(0))
                .containsEntry("stats.knet.node2.link0.mtu", CmapValue.u32(1458));
        cleared.clear("all", now);
        now.put("stats.srp.orf_token_rx", CmapValue.u64(15));
        assertThat(cleared.since(now)).containsEntry("stats.srp.orf_token_rx", CmapValue.u64(3));
    }

    private static KeySetting.Set setting(String... words) throws CommandFailedException {
        return KeySetting.of(List.of(words), InputStream.nullInputStream());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("keys"), text);
    }
}

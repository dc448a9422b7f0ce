package org.quorate.config.cmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is refused and how was seen at corosync 3.1.7; with all services it is compared in integration-tests. */
class KeyChangesTest {
    private final KeyChanges changes = new KeyChanges(new KeyMap());

    @Test
    void whatIsNoKeyOfTheNodeIsKept() throws Exception {
        changes.set("uidgid.uid.500", CmapValue.u8(true));
        assertThat(changes.others()).containsEntry("uidgid.uid.500", CmapValue.u8(true));
        changes.delete("uidgid.uid.500");
        assertThat(changes.others()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "uidgid.uid.nobody, u8, numeric ID",
        "uidgid.uid.a.500, u8, numeric ID",
        "uidgid.uid.0500, u8, numeric ID",
        "uidgid.gid.4294967296, u8, numeric ID",
        "uidgid.gid.500, u32, type u8",
        "uidgid.config.uid.500, u8, uidgid.d"
    })
    void aUidgidKeyWithoutEffectIsStoredWithAWarning(String key, String type, String remedy) throws Exception {
        var value = new CmapValue(type, "1");
        assertThat(changes.set(key, value))
                .startsWith("warning: " + key + " grants no access")
                .contains(remedy);
        assertThat(changes.others()).containsEntry(key, value);
        changes.delete(key);
        assertThat(changes.others()).isEmpty();
    }

    @Test
    void anEffectiveUidgidKeyCausesNoWarning() throws Exception {
        assertThat(changes.set("uidgid.gid.4294967294", CmapValue.u8(true))).isEmpty();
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

    @Test
    void theAddedKeysAreLimited() throws Exception {
        var large = CmapValue.str("x".repeat(5 << 20));
        changes.set("my.first", large);
        changes.set("my.first", large);
        assertThatThrownBy(() -> changes.set("my.second", large)).hasMessageContaining("8 MiB in total");
        assertThat(changes.others()).containsOnlyKeys("my.first");
    }
}

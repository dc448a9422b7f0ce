package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.CorosyncConf;
import org.quorate.config.cmap.CmapValue;
import org.quorate.group.MembershipChange;
import org.quorate.group.client.RingChange;
import org.quorate.ipc.Credentials;
import org.quorate.ipc.IpcSession;
import org.quorate.ring.RingId;

/** Cases that Debian's tools do not reach. DropInTest runs the tools themselves. */
@Timeout(60)
class SessionsTest {
    private final FakeNode node = new FakeNode();
    private final RecordingClient client = new RecordingClient();

    private int status(IpcSession session, ByteBuffer request) throws InterruptedException {
        return client.call(session, request).getInt(16);
    }

    private static ByteBuffer named(int id, int size, String name) {
        return RecordingClient.request(id, size).putInt(16, name.length()).put(24, name.getBytes(UTF_8));
    }

    private static ByteBuffer fragment(int part, int total, int length) {
        return RecordingClient.request(12, 56 + length)
                .putInt(32, total)
                .putInt(40, length)
                .putInt(48, part);
    }

    private List<Integer> eventIds() {
        var events = new ArrayList<ByteBuffer>();
        client.events.drainTo(events);
        return events.stream().map(event -> event.getInt(0)).toList();
    }

    @Test
    void aMessageWaitsWhileTheSendQueueIsFull() throws Exception {
        var cpg = new CpgSession(client, node, node.view);
        assertThat(status(cpg, named(0, 168, "g").putInt(160, 1))).isEqualTo(1);
        assertThat(status(cpg, named(0, 168, "h"))).as("EXIST").isEqualTo(14);
        node.full = true;
        assertThat(cpg.handle(2, RecordingClient.request(2, 40))).isFalse();
        node.full = false;
        assertThat(cpg.handle(2, RecordingClient.request(2, 40))).isTrue();
        assertThat(eventIds()).containsExactly(4, 13, 5);
    }

    @Test
    void theGroupsOfTheNodeAreRefused() throws Exception {
        assertThat(status(new CpgSession(client, node, node.view), named(0, 168, "pve_dcdb_v1\0")))
                .as("ACCESS")
                .isEqualTo(11);
    }

    @Test
    void fragmentsMustFitTheirMessageAndItsMembership() throws Exception {
        var cpg = new CpgSession(client, node, node.view);
        status(cpg, named(0, 168, "g"));
        assertThat(status(cpg, fragment(1, (64 << 20) + 1, 8))).as("TOO_BIG").isEqualTo(26);
        assertThat(status(cpg, fragment(1, 10, 8))).isEqualTo(1);
        assertThat(status(cpg, fragment(2, 10, 8))).as("INVALID_PARAM").isEqualTo(7);
        node.listeners.getLast().changed(new MembershipChange(List.of(), List.of(), List.of()));
        assertThat(status(cpg, fragment(3, 10, 2))).as("INTERRUPT").isEqualTo(16);
    }

    @Test
    void aRingIsReportedWhenItsVotesAreCounted() throws Exception {
        var quorum = new QuorumSession(client, node.view, () -> Optional.of(node));
        status(quorum, RecordingClient.request(4, 24).putInt(16, 1));
        assertThat(status(quorum, RecordingClient.request(1, 24).putInt(16, 4))).isEqualTo(1);
        node.view.ringFormed(new RingChange(new RingId(1, 8), List.of(1, 2), List.of(2), List.of()));
        assertThat(client.events).isEmpty();

        node.view.quorumChanged(FakeNode.tally(8, true, 1, 2));
        var nodes = client.events.remove();
        assertThat(IntStream.of(0, 40, 48, 56, 60, 64, 68).map(nodes::getInt)).containsExactly(7, 2, 1, 0, 1, 2, 2);
        assertThat(IntStream.of(0, 24, 48).map(client.events.remove()::getInt)).containsExactly(6, 1, 2);

        node.view.quorumChanged(FakeNode.tally(8, true, 1, 2));
        node.view.quorumChanged(FakeNode.tally(0, false));
        assertThat(IntStream.of(0, 24).map(client.events.remove()::getInt))
                .as("the provider has stopped")
                .containsExactly(6, 0);
        assertThat(client.events).isEmpty();
    }

    @Test
    void aTrackerReceivesChangesAndReloads() throws Exception {
        var cmap = new CmapSession(client, node.map, node.keys);
        status(cmap, named(7, 296, "my.").putInt(280, 15));
        status(cmap, named(7, 296, "config.reload_in_progress").putInt(280, 7));
        var set = named(0, 297, "my.counter").putLong(280, 1).put(288, (byte) 2).put(296, (byte) 255);
        status(cmap, set);
        status(cmap, set);
        status(cmap, named(3, 288, "my.counter").putInt(280, 2));
        node.keys.reloaded();
        assertThat(client.events.stream().map(event -> event.getInt(296) + ":" + event.get(336)))
                .containsExactly("4:-1", "2:1", "4:1", "2:0");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 80",
        "4, ffff",
        "5, 000000f0",
        "8, ffffffffffffffff",
        "9, 01000000",
        "10, 0123456789abcdef",
        "11, c3a400",
        "11, ff00",
        "12, 5c783041000a"
    })
    void aValueKeepsItsBytes(int type, String hex) {
        var bytes = java.util.HexFormat.of().parseHex(hex);
        var encoded =
                CmapCodec.encode(CmapCodec.decode(type, ByteBuffer.wrap(bytes)).orElseThrow());
        assertThat(encoded.type()).isEqualTo((byte) type);
        assertThat(encoded.bytes().array()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 10, false", "0, 1, 1, true", "1, 0, 1, true"})
    void aTrackingClientCanVetoAShutdown(int mode, int answer, int expected, boolean stops) throws Exception {
        var vote = new ShutdownVote(Duration.ofMinutes(1));
        var asked = new RecordingClient();
        var tracking = new CfgSession(asked, node, vote);
        asked.call(tracking, RecordingClient.request(10, 24));
        var answering = new java.util.concurrent.FutureTask<>(() -> {
            asked.events.take();
            return asked.call(tracking, RecordingClient.request(4, 24).putInt(16, answer));
        });
        Thread.ofPlatform().start(answering);
        assertThat(status(
                        new CfgSession(client, node, vote),
                        RecordingClient.request(3, 24).putInt(16, mode)))
                .isEqualTo(expected);
        assertThat(answering.get().getInt(16)).isEqualTo(1);
        assertThat(node.stopped).isEqualTo(stops);
    }

    @Test
    void usersAreAdmittedByFilesAndKeys(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("vendor"),
                "\uFEFF# a comment\r\nuidgid {\r\n\tgid: 600\r\n\tuid: no-such-user\r\n}\r\n");
        Files.writeString(directory.resolve("broken"), "uidgid {\n uid: 700\n");
        var admission = new Admission(node.map);
        admission.load(CorosyncConf.parse("uidgid {\n uid: 500\n uid: root\n}\n", "test"), directory);
        node.map.set("uidgid.uid.800", CmapValue.u8(true));
        node.map.set("uidgid.uid.900", CmapValue.u8(false));
        assertThat(IntStream.of(0, 500, 600, 700, 800, 900).filter(id -> admission.admits(new Credentials(1, id, 1))))
                .containsExactly(0, 500, 800);
        assertThat(IntStream.of(0, 500, 600).filter(id -> admission.admits(new Credentials(1, 1, id))))
                .containsExactly(0, 600);
    }

    @Test
    void keysThatCauseAWarningAdmitNoClient() throws Exception {
        var admission = new Admission(node.map);
        for (var kind : List.of("uid", "gid")) {
            for (var key :
                    List.of("config." + kind + ".65534", kind + ".nobody", kind + ".nogroup", kind + ".065534")) {
                assertThat(node.map.set("uidgid." + key, CmapValue.u8(true))).contains("grants no access");
            }
            assertThat(node.map.set("uidgid." + kind + ".65534", new CmapValue("u32", "1")))
                    .contains("grants no access");
        }
        assertThat(admission.admits(new Credentials(1, 65534, 65534))).isFalse();
    }
}

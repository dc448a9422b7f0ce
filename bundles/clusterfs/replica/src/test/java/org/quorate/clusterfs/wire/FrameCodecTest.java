package org.quorate.clusterfs.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.clusterfs.wire.Bytes.hex;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.TreeSummary;

class FrameCodecTest {
    private static final Epoch EPOCH = new Epoch(7, 0x65000000, 2, 4711);
    private static final String EPOCH_HEX = "07000000 00000065 02000000 67120000";
    private static final String INODES_HEX =
            "0200 0000 01000000 01000065 00000000" + "00000000 00000000 00000000 04000000" + EPOCH_HEX;

    @Test
    void aSyncStartIsThirtyTwoBytes() throws MalformedException {
        golden(new Frame.SyncStart(0x65000001, EPOCH), "0100 0000 01000000 01000065 00000000" + EPOCH_HEX);
        golden(new Frame.UpdateComplete(0x65000001, EPOCH), "0400 0000 01000000 01000065 00000000" + EPOCH_HEX);
    }

    @Test
    void snapshotFramesAreStatesOfNoRound() throws MalformedException {
        int time = 0x65000001;
        golden(new Frame.Offer(time, EPOCH, 0x1234), transfer(7) + "3412000000000000");
        golden(new Frame.Prefetched(time, EPOCH, 9), transfer(8) + "0900000000000000");
        golden(new Frame.Defer(time, EPOCH), transfer(9));
        golden(
                new Frame.Fetch(time, EPOCH, 0xC0A80001, 5, 6),
                transfer(10) + "0100a8c000000000 0500000000000000 0600000000000000");
        golden(new Frame.Fetched(time, EPOCH, 7, 8), transfer(11) + "0700000000000000 0800000000000000");
        golden(new Frame.Rejoin(time, EPOCH), transfer(12));
    }

    @Test
    void aSnapshotFrameWithATruncatedOrNegativeNumberIsMalformed() {
        for (var number : new String[] {"", "01000000", "ffffffffffffffff"}) {
            assertThatThrownBy(() -> FrameCodec.decode(Bytes.of(transfer(8) + number)))
                    .isInstanceOf(MalformedException.class);
        }
    }

    private static String transfer(int kind) {
        return "0200 0000 01000000 01000065 00000000 00000000 00000000 00000000 %02x000000".formatted(kind) + EPOCH_HEX;
    }

    @Test
    void aStateCarriesTheIndex() throws MalformedException {
        var bytes = Bytes.of("0200 0000 01000000 01000065 00000000" + EPOCH_HEX + "aabbcc");
        var state = (Frame.State) FrameCodec.decode(bytes);
        assertThat(state.index()).containsExactly(0xaa, 0xbb, 0xcc);
        assertThat(state.epoch()).isEqualTo(EPOCH);
        assertThat(hex(FrameCodec.encode(state))).isEqualTo(hex(bytes));
    }

    @Test
    void anUpdateCarriesOneEntry() throws MalformedException {
        var entry = Entry.row(0x11, 3, 0x12, 2, 0x65000000, Entry.Kind.FILE, "a.cfg", new byte[] {'h', 'i'});
        var bytes = Bytes.of("0300 0000 01000000 01000065 00000000" + EPOCH_HEX
                + "0300000000000000 1100000000000000 1200000000000000 02000000 00000065 02000000 06000000 08"
                + "612e63666700 6869");
        assertThat(hex(FrameCodec.encode(new Frame.Update(0x65000001, EPOCH, entry))))
                .isEqualTo(hex(bytes));
        var decoded = ((Frame.Update) FrameCodec.decode(bytes)).entry();
        assertThat(decoded.digest()).isEqualTo(entry.digest());
        assertThat(decoded.inode()).isEqualTo(entry.inode());
    }

    @Test
    void theRootHasANameOfOneByte() throws MalformedException {
        var root = Entry.row(0, 0, 9, 1, 5, Entry.Kind.DIRECTORY, "", new byte[0]);
        var bytes = Bytes.join(FrameCodec.encode(new Frame.Update(1, EPOCH, root)));
        assertThat(bytes.remaining()).isEqualTo(32 + 41 + 1);
        assertThat(((Frame.Update) FrameCodec.decode(bytes)).entry().name()).isEmpty();
    }

    @Test
    void verificationCarriesIdAndChecksum() throws MalformedException {
        golden(
                new Frame.VerifyRequest(0x65000001, EPOCH, 0x0102030405060708L),
                "0500 0000 01000000 01000065 00000000" + EPOCH_HEX + "0807060504030201");
        var bytes = Bytes.of("0600 0000 01000000 01000065 00000000" + EPOCH_HEX + "0100000000000000" + "5a".repeat(32));
        var verify = (Frame.Verify) FrameCodec.decode(bytes);
        assertThat(verify.id()).isEqualTo(1);
        assertThat(verify.checksum()).containsOnly(0x5a).hasSize(32);
        assertThat(hex(FrameCodec.encode(verify))).isEqualTo(hex(bytes));
    }

    @Test
    void anotherProtocolVersionIsRecognisedWhateverFollows() throws MalformedException {
        assertThat(FrameCodec.decode(Bytes.of("6300 0000 02000000 01000065 00000000")))
                .isEqualTo(new Frame.Foreign(2));
    }

    /** A state of epoch 0, which nobody who does not know it looks at. */
    @Test
    void aRingIsConfirmedInAStateOfNoRound() throws MalformedException {
        golden(
                new Frame.Confirm(0x65000001, 0x1a8, 3),
                "0200 0000 01000000 01000065 00000000" + "00000000 00000000 00000000 00000000"
                        + "a801000000000000 0300000000000000");
    }

    @Test
    void aSummaryCarriesVersionTimeAndDigest() throws MalformedException {
        var summary = "0200 0000 01000000 01000065 00000000" + "00000000 00000000 00000000 03000000" + EPOCH_HEX;
        golden(
                new Frame.Summary(0x65000001, EPOCH, new TreeSummary(0x1a8, 0x65000002, "5a".repeat(32))),
                summary + "a801000000000000 02000065" + "5a".repeat(32));
        refused(summary + "a801000000000000 02000065" + "5a".repeat(31));
        refused(summary + "ffffffffffffffff 02000065" + "5a".repeat(32));
        refused(summary + "0100000000000040 02000065" + "5a".repeat(32));
    }

    @Test
    void inodesAreSentAsTheStepsBetweenThem() throws MalformedException {
        var inodes = new long[] {0, 2, 129, 257, Long.MAX_VALUE};
        var bytes = Bytes.of(INODES_HEX + "05000000 02 7f 8001 fefdffffffffffff7f");
        assertThat(hex(FrameCodec.encode(new Frame.Inodes(0x65000001, EPOCH, inodes))))
                .isEqualTo(hex(bytes));
        assertThat(((Frame.Inodes) FrameCodec.decode(bytes)).inodes()).isEqualTo(inodes);
    }

    @Test
    void theHeadOfAStateIsOfNoRoundForOriginals() throws MalformedException {
        var bytes = Bytes.of(
                "0200 0000 01000000 01000065 00000000" + "00000000 00000000 00000000 05000000" + EPOCH_HEX + "0102");
        assertThat(hex(FrameCodec.encode(new Frame.StateHead(0x65000001, EPOCH, new byte[] {1, 2}))))
                .isEqualTo(hex(bytes));
        assertThat(((Frame.StateHead) FrameCodec.decode(bytes)).bytes()).containsExactly(1, 2);
    }

    /** No count, no root, fewer than it says, one twice, a number that does not end, one too long, a sum too large. */
    @Test
    void damagedInodesAreRefused() {
        refused(INODES_HEX);
        refused(INODES_HEX + "00000000");
        refused(INODES_HEX + "ffffff7f 01");
        refused(INODES_HEX + "03000000 01 00");
        refused(INODES_HEX + "02000000 81");
        refused(INODES_HEX + "02000000 ffffffffffffffffff01");
        refused(INODES_HEX + "03000000 01 ffffffffffffffff7f");
    }

    @Test
    void aBundleCarriesEntries() throws MalformedException {
        var entries = IntStream.range(1, 200)
                .mapToObj(i -> Entry.row(i, 0, i, 2, 7, Entry.Kind.FILE, i + ".conf", new byte[i]))
                .toList();
        var checksums = entries.stream().map(Entry::checksum).toList();
        var bytes = Bytes.join(FrameCodec.encode(new Frame.Bundle(1, EPOCH, entries)));
        assertThat(bytes.remaining()).isLessThan(200 * 199 / 2);
        var decoded = (Frame.Bundle) FrameCodec.decode(bytes);
        assertThat(decoded.epoch()).isEqualTo(EPOCH);
        assertThat(decoded.entries()).map(Entry::checksum).containsExactlyElementsOf(checksums);
    }

    /** What is deflated here: nothing, one byte, an entry that says that it is longer than the rest. */
    @Test
    void aDamagedBundleIsRefused() {
        var bundle = "0200 0000 01000000 01000065 00000000" + "00000000 00000000 00000000 02000000" + EPOCH_HEX;
        refused(bundle);
        refused(bundle + "ffffffff 0300");
        refused(bundle + "01001000 0300");
        refused(bundle + "05000000 0300");
        refused(bundle + "01000000 01 0100 feff 00");
        refused(bundle + "04000000 01 0400 fbff 01000000");
        refused(bundle + "04000000 ffff");
    }

    @Test
    void damageIsRefused() {
        refused("0200 0000 01000000 01000065 00000000" + "00000000 00000000 00000000 00000000" + "a801000000000000");
        refused("0100");
        refused("0100 0000 01000000 01000065 00000000" + "07000000");
        refused("0700 0000 01000000 01000065 00000000" + EPOCH_HEX);
        refused("0000 0500 01000000 01000065 00000000" + "07000000");
        refused("0500 0000 01000000 01000065 00000000" + EPOCH_HEX + "08");
        refused("0600 0000 01000000 01000065 00000000" + EPOCH_HEX + "0807060504030201");
        var update = "0300 0000 01000000 01000065 00000000" + EPOCH_HEX
                + "0300000000000000 1100000000000000 1200000000000000 02000000 00000065";
        refused(update + "02000000 06000000 08 612e63666700 68");
        refused(update + "ffffffff 06000000 08 612e63666700 6869");
        refused(update + "02000000 06000000 05 612e63666700 6869");
        refused(update + "02000000 06000000 04 612e63666700 6869");
        refused(update + "02000000 06000000 08 612e63666778 6869");
        refused(update + "08000000 00000000 08 612e63666700 6869");
    }

    private static void refused(String hex) {
        assertThatThrownBy(() -> FrameCodec.decode(Bytes.of(hex))).isInstanceOf(MalformedException.class);
    }

    private static void golden(Frame frame, String hex) throws MalformedException {
        assertThat(hex(FrameCodec.encode(frame))).isEqualTo(hex(Bytes.of(hex)));
        assertThat(FrameCodec.decode(Bytes.of(hex))).isEqualTo(frame);
    }
}

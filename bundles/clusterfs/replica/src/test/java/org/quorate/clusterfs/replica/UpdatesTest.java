package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.wire.Bytes;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;

class UpdatesTest {
    private static final Epoch EPOCH = new Epoch(1, 2, 3, 4);

    private static Entry file(long inode, String name) {
        return Entry.row(inode, 0, inode, 1, 1, Entry.Kind.FILE, name, new byte[0]);
    }

    @Test
    void namesCountForTheSizeOfABundle() throws Exception {
        var name = "\u20ac".repeat(1000);
        var entries = LongStream.rangeClosed(1, 1000)
                .mapToObj(inode -> file(inode, name + inode))
                .toList();
        var frames = Updates.of(entries, true, 1, EPOCH);
        assertThat(frames).last().isInstanceOf(Frame.UpdateComplete.class);
        int sent = 0;
        for (var frame : frames.subList(0, frames.size() - 1)) {
            var decoded = (Frame.Bundle) FrameCodec.decode(Bytes.join(FrameCodec.encode(frame)));
            sent += decoded.entries().size();
        }
        assertThat(sent).isEqualTo(entries.size());
    }

    @Test
    void aLargeEntryIsNotBundled() {
        var entry = file(1, "x".repeat(64 << 10));
        assertThat(Updates.of(List.of(entry), true, 1, EPOCH)).first().isInstanceOf(Frame.Update.class);
    }
}

package org.quorate.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagingFileTest {
    @Test
    void everyFlippedBitAndEveryTruncationIsDetected(@TempDir Path directory) throws IOException {
        var path = directory.resolve("staged");
        var blocks = List.of(
                new Block("a", 0, ByteBuffer.wrap(new byte[] {1, 2})), new Block("b", 512, ByteBuffer.allocate(4)));
        try (var file = new StagingFile(path)) {
            for (var block : blocks) {
                file.add(block);
            }
            file.finish();
        }
        var replayed = new ArrayList<Block>();
        StagingFile.replay(path, replayed::add);
        assertThat(replayed).isEqualTo(blocks);

        var intact = Files.readAllBytes(path);
        for (int index = 0; index < intact.length; index++) {
            assertCorrupt(path, Arrays.copyOf(intact, index));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                var damaged = intact.clone();
                damaged[index] ^= (byte) (1 << bit);
                assertCorrupt(path, damaged);
            }
        }
    }

    private static void assertCorrupt(Path path, byte[] content) throws IOException {
        Files.write(path, content);
        assertThatThrownBy(() -> StagingFile.replay(path, _ -> {})).isInstanceOf(Block.CorruptException.class);
    }
}

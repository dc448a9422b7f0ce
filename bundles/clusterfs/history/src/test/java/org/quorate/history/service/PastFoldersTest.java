package org.quorate.history.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.history.PastEntry;

class PastFoldersTest {
    @TempDir
    Path folder;

    @Test
    void eachVersionIsAFolderWithTheTreeOfThen() {
        var tree = new FakeTree();
        try (var kept = TestHistory.of(folder, tree)) {
            tree.mkdir("d");
            tree.put("d/f", "1").put("d/f", "2");
            tree.delete("d/f");
            assertThat(kept.past("5")).contains(tree.files());
            assertThat(kept.past("4").orElseThrow()).isEqualTo(Map.of("d/", "", "d/f", "2"));
            assertThat(kept.past("3").orElseThrow()).isEqualTo(Map.of("d/", "", "d/f", "1"));
            assertThat(kept.past("1"))
                    .hasValueSatisfying(empty -> assertThat(empty).isEmpty());
            assertThat(kept.folders.list(0)).extracting(PastEntry::name).containsExactly("5", "4", "3", "2", "1");
            for (var name : new String[] {"6", "04", "now", "lost1", "x", ""}) {
                assertThat(kept.past(name)).as(name).isEmpty();
            }
        }
    }

    @Test
    void onlyTheNewestVersionsAreListedAndTheOthersAreThere() {
        var tree = new FakeTree();
        try (var kept = TestHistory.of(folder, tree)) {
            for (int i = 0; i < 150; i++) {
                tree.put("f", "" + i);
            }
            assertThat(kept.past("2").orElseThrow()).isEqualTo(Map.of("f", "0"));
            assertThat(kept.folders.list(0)).hasSize(100);
        }
    }
}

package org.quorate.storage.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.tree.TreeException;

class ClaimTableTest {
    @Test
    void claimsThatARenameMovesAfterTheStartAreKept() throws Exception {
        var files = new ClaimFiles(new MemoryTree());
        var renaming = new AtomicBoolean(true);
        var moved = new Claim("new", 100, Access.RUN, "nas:100/vm-100-disk-0.raw", "run");
        var added = new Claim("new", 100, Access.RUN, "nas:100/vm-100-disk-1.raw", "run");
        try (var table = new ClaimTable(files, "new", _ -> {}, renaming::get)) {
            var _ = files.write("new", 100, List.of(moved));
            var entries = table.add(List.of(new ClaimTable.Entry(ClaimTable.RUNNING, added, true)));
            assertThatExceptionOfType(TreeException.class).isThrownBy(() -> table.publish(entries));

            renaming.set(false);
            table.publish(entries);
            assertThat(files.read("new", 100)).containsExactly(moved, added);
        }
    }
}

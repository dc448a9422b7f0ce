package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Trees;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoredEntry;

class ScrubTest {
    private final Tree tree =
            Trees.after(new Mkdir("d"), new Create("d/f"), new Write("d/f", 0, Trees.text("content")), new Create("g"));
    private final FakeStore store = new FakeStore();

    @Test
    void aStoreThatIsRightIsLeftAlone() throws Exception {
        store.replace(Rows.all(tree));
        assertThat(pass()).isEmpty();
    }

    @Test
    void soIsOneOfPmxcfsWhichHasNoChecksum() throws Exception {
        store.replace(Rows.all(tree));
        var root = tree.root();
        store.rows.put(
                0L, new StoredEntry(0, 0, root.version(), 1, root.mtimeSeconds(), 4, "__version__", new byte[0]));
        assertThat(pass()).isEmpty();
    }

    @Test
    void rowsThatWereChangedLostOrAddedAreMadeRight() throws Exception {
        store.replace(Rows.all(tree));
        var file = Trees.find(tree, "d/f");
        var flipped = Trees.text("cOntent");
        store.rows.put(file.inode(), new StoredEntry(3, 2, file.version(), 1, file.mtimeSeconds(), 8, "f", flipped));
        store.rows.remove(Trees.find(tree, "g").inode());
        store.rows.put(99L, new StoredEntry(99, 0, 4, 1, 1, 8, "stray", new byte[0]));
        store.rows.put(0L, new StoredEntry(0, 0, 1, 1, 1, 8, "__version__", new byte[0]));
        assertThat(pass()).hasSize(4);
        assertThat(pass()).isEmpty();
        assertThat(Rows.load(store).index()).isEqualTo(tree.index());
    }

    /** Until it begins anew. */
    private List<StoreChange> pass() throws Exception {
        var scrub = new Scrub(store, 0);
        var changes = new ArrayList<StoreChange>();
        do {
            var found = scrub.next(tree, 0);
            store.commit(found, Durability.POWER);
            changes.addAll(found);
        } while (!scrub.isBeginning());
        return changes;
    }
}

package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeLoader;

class AdmissionTest {
    private final Admission admission = new Admission(50_000, 1000, 1000);

    private static Tree with(Tree tree, Change change) {
        var applied = tree.apply(change, 1, 1);
        assertThat(applied.error()).isNull();
        return applied.after();
    }

    @Test
    void aTreeThatIsFullOfLongPathsCanBeReadAgain() throws Exception {
        var tree = Tree.empty();
        var folder = "";
        for (int depth = 0; depth < 16; depth++) {
            tree = with(tree, new Change.Mkdir(folder + "d".repeat(250)));
            folder += "d".repeat(250) + "/";
        }
        while (admission.newEntry(tree, folder + tree.entries()) == null) {
            tree = with(tree, new Change.Create(folder + tree.entries()));
        }
        assertThat(tree.entries()).isLessThan(admission.maxEntries());
        assertThat(Admission.longerPaths(tree, 4095)).isEqualTo(Errno.ENOSPC);
        assertThat(Admission.longerPaths(tree, -1)).isNull();

        var rows = new ArrayList<>(List.of(tree.root()));
        tree.inodes().forEach(rows::add);
        assertThat(TreeLoader.load(rows, tree.guests()).pathCharacters()).isEqualTo(tree.pathCharacters());
    }

    @Test
    void pathsCountAsLongAsTheyAreThere() {
        var tree = with(with(Tree.empty(), new Change.Mkdir("dir")), new Change.Create("dir/file"));
        assertThat(tree.pathCharacters()).isEqualTo(11);
        tree = with(tree, new Change.Write("dir/file", 0, new byte[3]));
        tree = with(with(tree, new Change.Create("f")), new Change.Rename("dir/file", "f"));
        assertThat(tree.pathCharacters()).isEqualTo(4);
        assertThat(with(tree, new Change.Delete("f")).pathCharacters()).isEqualTo(3);
    }
}

package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Trees;
import org.quorate.spi.history.PastEntry;
import org.quorate.spi.history.PastTrees;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeException;

class HistoryDirectoryTest {
    private final HistoryDirectory past = new HistoryDirectory();
    private final VirtualEntries virtual = new VirtualEntries("hp1", Map.of(), past);
    private final TreeReader reader =
            new TreeReader(Trees.after(new Mkdir(".history"), new Create("x")), true, virtual);
    private final PastTrees trees = new Version41();

    /** One tree, with a key in it. */
    private static final class Version41 implements PastTrees {
        private final List<PastEntry> entries = List.of(
                new PastEntry(1, 0, "41", "", true, 0, 41, 7),
                new PastEntry(2, 1, "41", "priv", true, 0, 3, 7),
                new PastEntry(PastTrees.MAX_INODE, 2, "41", "priv/key", false, 5, 4, 7));

        @Override
        public Optional<PastEntry> entry(long inode) {
            return entries.stream().filter(entry -> entry.inode() == inode).findFirst();
        }

        @Override
        public Optional<PastEntry> child(long parent, String name) {
            return list(parent).stream()
                    .filter(entry -> entry.name().equals(name))
                    .findFirst();
        }

        @Override
        public List<PastEntry> list(long inode) {
            return entries.stream().filter(entry -> entry.parent() == inode).toList();
        }

        @Override
        public Optional<byte[]> content(long inode) {
            return entry(inode).filter(entry -> !entry.directory()).map(entry -> new byte[entry.size()]);
        }
    }

    @BeforeEach
    void bind() {
        past.bind(trees);
    }

    @Test
    void aPathLeadsThroughTheVersionToWhatWasThere() throws TreeException {
        var key = reader.entry(".history/41/priv/key");
        assertThat(key.kind()).isEqualTo(Kind.FILE);
        assertThat(key.inode()).isBetween(Long.MIN_VALUE, -2L);
        assertThat(reader.content(key.inode())).hasSize(5);
        assertThat(reader.path(key.inode())).contains(".history/41/priv/key");
        assertThat(reader.entry(key.inode())).contains(key);
        assertThat(reader.child(key.parent(), "key")).contains(key);
        assertThat(reader.list(key.parent())).containsExactly(key);
        assertThat(reader.entry(key.parent()).orElseThrow().parent())
                .isEqualTo(reader.entry(".history/41").inode());
    }

    @Test
    void modesAreThoseOfThePlaceWithoutTheRightToWrite() throws TreeException {
        assertThat(reader.entry(".history").mode()).isEqualTo(0555);
        assertThat(reader.entry(".history/41").mode()).isEqualTo(0555);
        assertThat(reader.entry(".history/41/priv").mode()).isEqualTo(0500);
        assertThat(reader.entry(".history/41/priv/key").mode()).isEqualTo(0400);
    }

    @Test
    void theRootHasItAndDoesNotListIt() throws TreeException {
        assertThat(reader.child(0, ".history")).isPresent();
        assertThat(reader.list(0)).extracting(TreeEntry::name).doesNotContain(".history");
        assertThat(reader.list(reader.entry(".history").inode()))
                .extracting(TreeEntry::name)
                .containsExactly("41");
    }

    @Test
    void nothingInItCanBeChangedAndWhatIsNotThereIsToldAsUsual() {
        assertThat(Admission.path(".history/41/new", virtual)).isEqualTo(Errno.EACCES);
        assertThat(Admission.path(".history", virtual)).isEqualTo(Errno.EACCES);
        assertThat(Admission.path(".history.conf", virtual)).isNull();
        assertThatThrownBy(() -> reader.entry(".history/40")).hasMessageContaining("no such entry");
        assertThatThrownBy(() -> reader.content(reader.entry(".history/41").inode()))
                .hasMessageContaining("is a directory");
        assertThatThrownBy(
                        () -> reader.list(reader.entry(".history/41/priv/key").inode()))
                .hasMessageContaining("not a directory");
    }

    @Test
    void withoutAHistoryTheNameIsLikeAnyOther() throws TreeException {
        past.unbind(trees);
        assertThat(reader.entry(".history").inode()).isPositive();
        assertThat(reader.list(0)).extracting(TreeEntry::name).contains(".history");
        assertThat(Admission.path(".history/new", virtual)).isNull();
    }
}

package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.quorum.Abstention;

/** When a node votes that had a tree before. */
class VersionMarkTest {
    private static final long VERSION = 7;

    @TempDir
    Path folder;

    private final List<Abstention> abstentions = new ArrayList<>();

    @BeforeEach
    void hadATree() {
        var before = open(false);
        assertThat(abstentions).as("a new node has nothing to miss").isEmpty();
        before.complete();
        before.stored(VERSION);
        before.close();
    }

    @Test
    void aNodeThatStartsVotesWhenItsTreeIsComplete() {
        var mark = open(false);
        assertThat(mark.version()).isEqualTo(VERSION);
        assertThat(abstentions).hasSize(1);
        mark.complete();
        assertThat(abstentions).isEmpty();
        mark.close();
    }

    @Test
    void aNodeInItsRingGoesOnVotingWhileItsFileSystemComesBack() {
        var mark = open(true);
        assertThat(abstentions).isEmpty();
        mark.complete();
        mark.close();
    }

    @Test
    void aNodeInItsRingStopsVotingWhenItsTreeIsFoundToBeAnOldCopy() {
        var mark = open(true);
        mark.incomplete(3);
        assertThat(abstentions)
                .singleElement()
                .extracting(Abstention::reason)
                .asString()
                .startsWith("its database is an old copy, of version 3 where this node had 7");
        mark.complete();
        assertThat(abstentions).isEmpty();
        mark.close();
    }

    private VersionMark open(boolean inRing) {
        return new VersionMark(folder, inRing, abstention -> {
            abstentions.add(abstention);
            return () -> abstentions.remove(abstention);
        });
    }
}

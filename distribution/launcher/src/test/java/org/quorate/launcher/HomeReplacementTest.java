package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeReplacementTest {
    @TempDir
    Path home;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(FileTrees.parent(home.resolve(name)));
        Files.writeString(home.resolve(name), text);
    }

    /** Leaves the home as after a crash between its two directories. */
    private void crash(String newContents) throws IOException {
        for (var name : new String[] {"db/config.db", "etc/authkey"}) {
            write("backup/replacing/old/" + name, "old");
            write("backup/replacing/" + newContents + "/" + name, "new");
        }
        write("db/config.db", "new");
        write("etc/authkey", "old");
        write("etc/.quorate-partial", "ne");
    }

    @Test
    void aStartingNodeCompletesAnInterruptedReplacement() throws Exception {
        crash("new");
        ProvisioningBridge.recover(home);
        assertThat(FileTrees.children(home.resolve("etc")))
                .singleElement()
                .satisfies(key -> assertThat(key).hasContent("new"));
        assertThat(FileTrees.children(home.resolve("backup")))
                .singleElement()
                .satisfies(kept -> assertThat(kept.resolve("db/config.db")).hasContent("old"));
    }

    @Test
    void aStartingNodeCompletesAnInterruptedRollback() throws Exception {
        crash("rejected");
        ProvisioningBridge.recover(home);
        assertThat(home.resolve("db/config.db")).hasContent("old");
        assertThat(new HomeReplacement(home).isUnfinished()).isFalse();
    }

    @Test
    void aFailureInTheMiddleRestoresThePreviousContents() throws Exception {
        write("db/config.db", "old");
        write("etc/authkey", "old");
        var replacement = new HomeReplacement(home);
        var staged = home.relativize(replacement.begin());
        write(staged + "/db/config.db", "new");
        write(staged + "/etc/.quorate-partial/in-the-way", "");
        write(staged + "/etc/authkey", "new");

        assertThatThrownBy(replacement::commit).isInstanceOf(IOException.class);

        assertThat(home.resolve("db/config.db")).hasContent("old");
        assertThat(FileTrees.children(home.resolve("etc")))
                .singleElement()
                .satisfies(key -> assertThat(key).hasContent("old"));
        assertThat(replacement.isUnfinished()).isFalse();
    }
}

package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpdateTest {
    @TempDir
    Path mount;

    @Test
    void eachUpdateChangesTheContent() throws IOException {
        Update.prepare(mount);
        Update.perform(mount, "a", 0);
        Update.perform(mount, "a", 1);
        assertThat(mount.resolve("bench-a.cfg")).hasContent("b".repeat(700));
    }

    @Test
    void anUpdateNeedsItsLock() throws IOException {
        Files.createDirectories(mount.resolve("priv/lock/file-bench-a"));
        assertThatThrownBy(() -> Update.perform(mount, "a", 0)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(mount.resolve("bench-a.cfg")).doesNotExist();
    }

    @Test
    void thePiecesFormTheWholeFile() throws IOException {
        byte[] content = new byte[2500];
        new Random(1).nextBytes(content);
        Update.replace(mount, "a", content, 1000);
        assertThat(mount.resolve("bench-a.cfg")).hasBinaryContent(content);
        assertThat(mount).isDirectoryNotContaining("glob:**.tmp.*");
    }
}

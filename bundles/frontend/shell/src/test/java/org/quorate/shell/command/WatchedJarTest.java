package org.quorate.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedJarTest {
    @Test
    void aChangeCountsOnceWhenTheFileIsComplete(@TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("a.jar"), "1");
        var jar = new WatchedJar(file);
        assertThat(jar.poll()).as("the first content").isFalse();
        Files.delete(file);
        assertThat(List.of(jar.poll(), jar.poll())).as("a missing file").containsOnly(false);
        Files.writeString(file, "22");
        assertThat(jar.poll()).isFalse();
        Files.writeString(file, "222");
        assertThat(List.of(jar.poll(), jar.poll(), jar.poll())).containsExactly(false, true, false);
    }
}

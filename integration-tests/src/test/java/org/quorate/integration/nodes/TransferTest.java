package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code quorate import} and {@code export} of a node that runs. */
@Tag("system")
class TransferTest {
    private static final Program PROGRAM = Program.ofDistribution();
    private static final FileTime TIME = FileTime.fromMillis(1_600_000_000_000L);

    @TempDir
    Path folder;

    @Test
    void aNodeThatRunsTakesAFolderAndGivesItBack() throws Exception {
        var source = folder.resolve("source");
        var file = Files.writeString(
                Files.createDirectories(source.resolve("d")).resolve("it's $HOME \"grüße\""), "content\n");
        Files.setLastModifiedTime(file, TIME);
        try (var node = LocalNode.start(folder, "n1")) {
            Files.writeString(node.mount().resolve("own"), "stays");
            var home = node.home().toString();
            assertThat(PROGRAM.run("import", "--home", home, source.toString()))
                    .hasToString("exit code 0\nimported 2 of 2 entries; the others were already identical\n");
            var mounted = node.mount().resolve("d").resolve(file.getFileName());
            assertThat(mounted).hasContent("content\n");
            assertThat(Files.getLastModifiedTime(mounted)).isEqualTo(TIME);
            assertThat(PROGRAM.run("import", "--home", home, source.toString()).output())
                    .contains("imported 0 of 2");

            var end = folder.resolve("end");
            assertThat(PROGRAM.run("export", "--home", home, end.toString()).output())
                    .startsWith("exported 3 entries");
            assertThat(end.resolve("own")).hasContent("stays");
            assertThat(Files.getLastModifiedTime(end.resolve("d").resolve(file.getFileName())))
                    .isEqualTo(TIME);
        }
    }
}

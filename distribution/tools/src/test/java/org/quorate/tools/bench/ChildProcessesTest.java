package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.launcher.StartException;

class ChildProcessesTest {
    private final ChildProcesses children = new ChildProcesses();

    @TempDir
    Path directory;

    @Test
    void closeStopsProcessesAndRejectsNewOnes() throws Exception {
        Process process = children.start(ChildProcesses.builder(List.of("sleep", "1000")));
        children.close();
        assertThat(process.isAlive()).isFalse();
        assertThatThrownBy(() -> children.start(ChildProcesses.builder(List.of("sleep", "1000"))))
                .isInstanceOf(StartException.class);
    }

    @Test
    void outputIncludesStandardError() throws Exception {
        var reply = children.run(List.of("sh", "-c", "echo out; echo err >&2; exit 3"), 60);
        assertThat(reply).isEqualTo(new ChildProcesses.Output(3, "out\nerr\n"));
        children.close();
    }

    @Test
    void reportsAllMissingPeerPrerequisites() throws Exception {
        Files.createFile(directory.resolve("cluster.sh"));
        assertThatThrownBy(() -> CorosyncTools.prepare(
                        directory, directory, TestOptions.of(List.of("--only", "ring")), children))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("peer script not found: " + directory.resolve("cpg_bench.c"));
        children.close();
    }

    @Test
    void rejectsADirectoryThatContainsNodes() throws Exception {
        Files.createDirectory(directory.resolve("n1"));
        var options = TestOptions.of(List.of("--dir", directory.toString()));
        assertThatThrownBy(() -> WorkDirectory.of(options)).hasMessageContaining("already contains nodes");
    }

    @Test
    void deletesATemporaryDirectoryRecursively() throws Exception {
        var temporary = WorkDirectory.of(TestOptions.of(List.of()));
        Files.createDirectories(temporary.homes(2, Timers.TUNED, 0).resolve("n1/log"));
        Files.createFile(temporary.homes(1, Timers.TUNED, 0).resolve("file"));
        temporary.delete();
        assertThat(temporary.path()).doesNotExist();
    }
}

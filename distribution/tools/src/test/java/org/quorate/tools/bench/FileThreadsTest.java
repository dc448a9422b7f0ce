package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

class FileThreadsTest {
    private static final Duration TIME = Duration.ofMillis(50);

    @TempDir
    Path directory;

    @Test
    void aCreateIsAFileOfItsOwnEachTime() throws Exception {
        var result = new FileThreads().run(List.of(directory.resolve("c")), Operation.CREATE, 2, TIME);
        try (var files = Files.list(directory.resolve("c"))) {
            assertThat(files.count()).isEqualTo(result.operations());
        }
        assertThat(result.p99()).isGreaterThanOrEqualTo(result.p50()).isPositive();
    }

    @Test
    void anOverwriteLeavesOneFileForEachWriter() throws Exception {
        new FileThreads().run(List.of(directory), Operation.OVERWRITE, 4, TIME);
        assertThat(files()).hasSize(4).allSatisfy(file -> assertThat(file).hasSize(Operation.SMALL_BYTES));
    }

    @Test
    void aWriterThatBeginsWhenTheTimeIsOverMakesOneOperation() throws Exception {
        assertThat(new FileThreads()
                        .run(List.of(directory), Operation.OVERWRITE, 4, Duration.ZERO)
                        .operations())
                .isEqualTo(4);
        assertThat(files()).hasSize(4);
    }

    @Test
    void theWritersAreSpreadOverTheFolders() throws Exception {
        var directories = List.of(directory.resolve("n1"), directory.resolve("n2"));
        new FileThreads().run(directories, Operation.OVERWRITE, 3, TIME);
        assertThat(directories.getFirst()).isDirectoryContaining("glob:**0").isDirectoryContaining("glob:**2");
        assertThat(directories.getLast()).isDirectoryContaining("glob:**1");
    }

    @Test
    void aLargeOverwriteHas128KiB() throws Exception {
        new FileThreads().run(List.of(directory), Operation.OVERWRITE_LARGE, 1, Duration.ZERO);
        assertThat(files()).singleElement().satisfies(file -> assertThat(file).hasSize(131_072));
    }

    @Test
    void aReplaceLeavesNoTemporaryFile() throws Exception {
        new FileThreads().run(List.of(directory), Operation.REPLACE, 1, TIME);
        assertThat(files()).hasSize(1);
    }

    @Test
    void anUpdateLeavesOneFileForEachWriterAndNoLock() throws Exception {
        new FileThreads().run(List.of(directory), Operation.UPDATE, 3, TIME);
        assertThat(files())
                .filteredOn(Files::isRegularFile)
                .hasSize(3)
                .allSatisfy(file -> assertThat(file).hasSize(700));
        assertThat(directory.resolve("priv/lock")).isEmptyDirectory();
    }

    @Test
    void readersFindTheirFilesAndAddNone() throws Exception {
        for (var operation : List.of(Operation.READ, Operation.LIST, Operation.LIST_ATTRIBUTES)) {
            new FileThreads().run(List.of(directory), operation, 2, TIME);
            assertThat(files()).hasSize(Operation.PREPARED_FILES);
        }
    }

    @Test
    void whatFailsIsNamed() throws Exception {
        Path file = Files.createFile(directory.resolve("file"));
        assertThatThrownBy(() -> new FileThreads().run(List.of(file), Operation.CREATE, 1, TIME))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void theFloorOfTheDiskLeavesNothingBehind() throws Exception {
        var baseline = DiskBaseline.of(directory);
        assertThat(baseline.millis()).isSorted().isNotEmpty();
        assertThat(baseline.toString()).startsWith(baseline.fileSystem() + ", a 4 KiB write with fsync takes p50 ");
        assertThat(files()).isEmpty();
    }

    private List<Path> files() throws Exception {
        try (var files = Files.list(directory)) {
            return files.toList();
        }
    }
}

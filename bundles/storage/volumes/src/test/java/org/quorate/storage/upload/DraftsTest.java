package org.quorate.storage.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DraftsTest {
    @Test
    void aRestartDeletesAbandonedFilesOnceTheirStorageIsMounted(@TempDir Path directory) throws Exception {
        var records = directory.resolve("records");
        var storage = Files.createDirectory(directory.resolve("iso"));
        var abandoned = Files.createFile(new Drafts(records).begin(storage.resolve("a.iso")));
        var restarted = new Drafts(records);
        var running = Files.createFile(restarted.begin(storage.resolve("a.iso")));

        var unmounted = Files.move(storage, directory.resolve("unmounted"));
        restarted.sweep();
        Files.move(unmounted, storage);
        restarted.sweep();

        assertThat(abandoned).doesNotExist();
        assertThat(running).exists();
        restarted.discard(running);
        assertThat(storage).isEmptyDirectory();
        assertThat(records).isEmptyDirectory();
    }
}

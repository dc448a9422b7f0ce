package org.quorate.tasks.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThreadTaskTest {
    @TempDir
    Path directory;

    @Test
    void aTaskRunsUntilItsWorkHasEndedAndThenHasItsResult() throws IOException {
        var task = ThreadTask.create(directory, "n1", "pluginremove", "com.example", "root@pam");
        task.perform(log -> {
            log.accept("TASK OK");
            assertThat(TaskLog.read(task.upid(), task.file()).end()).isEmpty();
            throw new IOException("n2 failed\nrolled back");
        });
        assertThat(TaskLog.read(task.upid(), task.file()).exitStatus()).isEqualTo("n2 failed; rolled back");
    }

    @Test
    void equalTasksHaveDifferentIds() throws IOException {
        var first = ThreadTask.create(directory, "n1", "plugininstall", "", "root@pam");
        var second = ThreadTask.create(directory, "n1", "plugininstall", "", "root@pam");
        second.perform(_ -> {});
        assertThat(second.upid()).isNotEqualTo(first.upid());
        assertThat(TaskLog.read(second.upid(), second.file()).exitStatus()).isEqualTo("OK");
    }

    @Test
    void theLogAndTheResultHaveNoCredentials() throws IOException {
        var task = ThreadTask.create(directory, "n1", "plugininstall", "acme", "root@pam");
        task.perform(log -> {
            log.accept("mount -o password=hunter2");
            throw new IOException("cannot read https://ann:hunter2@example.org/");
        });
        assertThat(task.file()).hasContent("mount -o password=***\nTASK ERROR: cannot read https://***@example.org/");
    }
}

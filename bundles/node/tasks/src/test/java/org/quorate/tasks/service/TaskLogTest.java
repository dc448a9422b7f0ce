package org.quorate.tasks.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.tasks.PublishedTask;
import org.quorate.tasks.Task;
import org.quorate.tasks.Upid;

class TaskLogTest {
    private static final String ID = "UPID:n1:00000001:00000002:00000003:clustercreate:lab:root@pam:";
    private static final Upid EXITED = Upid.parse(ID).orElseThrow();

    private static Task read(Upid upid, Path directory, String log) throws IOException {
        return TaskLog.read(upid, Files.writeString(directory.resolve("log"), log));
    }

    @Test
    void theLastLineIsTheExitStatus(@TempDir Path directory) throws IOException {
        assertThat(read(EXITED, directory, "step\nTASK OK\n").exitStatus()).isEqualTo("OK");
        assertThat(read(EXITED, directory, "TASK ERROR: no quorum\n").exitStatus())
                .isEqualTo("no quorum");
    }

    @Test
    void aTaskWithoutAResultRunsOnlyWhileItsProcessDoes(@TempDir Path directory) throws IOException {
        var self = ProcessHandle.current();
        var running = new Upid("n1", self.pid(), TaskLog.startTime(self), 3, "clusterjoin", "", "root@pam");
        assertThat(read(running, directory, "step\n").end()).isEmpty();
        assertThat(read(EXITED, directory, "step\n").exitStatus()).isEqualTo("unexpected status");
    }

    @Test
    void thePublishedListKeepsItsFormat() {
        var json =
                "{\"endtime\":9,\"id\":\"lab\",\"node\":\"n1\",\"pid\":1,\"pstart\":2,\"starttime\":3,\"status\":\"OK\","
                        + "\"type\":\"clustercreate\",\"upid\":\"" + ID + "\",\"user\":\"root@pam\"}";
        byte[] list = TaskList.encode(List.of(new Task(EXITED, Optional.of(9L), "OK")));
        assertThat(new String(list, UTF_8)).isEqualTo("[" + json + "]");
        assertThat(TaskList.decode(list)).containsExactly(new PublishedTask("root@pam", json));
        assertThat(TaskList.decode("[{".getBytes(UTF_8))).isEmpty();
    }
}

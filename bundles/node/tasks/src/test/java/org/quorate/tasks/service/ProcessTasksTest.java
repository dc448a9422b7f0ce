package org.quorate.tasks.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.RootCaller;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.status.ClusterStatus;

class ProcessTasksTest {
    @Test
    void aRunningTaskOutlastsAnyNumberOfLaterOnes(@TempDir Path directory) throws Exception {
        var home = new NodeHome(directory, directory, Optional.empty(), Optional.empty());
        var logs = Files.createDirectories(home.log().resolve("tasks"));
        var running =
                ThreadTask.create(logs, "n1", "migrateall", "", "root@pam").upid();
        for (int i = 0; i < 110; i++) {
            ThreadTask.create(logs, "n1", "qmigrate", "100", "root@pam").perform(_ -> {});
        }
        var tasks =
                new ProcessTasks(home, new NodeIdentity(1, "n1"), idle(NodeProcess.class), idle(ClusterStatus.class));
        var thread = new CompletableFuture<Thread>();
        tasks.run("qmstart", "100", "root@pam", _ -> thread.complete(Thread.currentThread()));
        thread.get().join();

        assertThat(tasks.find(running, new RootCaller())).isPresent();
        assertThat(tasks.list(new RootCaller()))
                .filteredOn(task -> task.upid().type().equals("qmigrate"))
                .hasSize(100);
    }

    private static <T> T idle(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null));
    }

    @Test
    void theLogOfAProgramOrOfAnOlderReleaseIsMaskedWhenItIsRead(@TempDir Path directory) throws Exception {
        var home = new NodeHome(directory, directory, Optional.empty(), Optional.empty());
        var old = ThreadTask.create(Files.createDirectories(home.log().resolve("tasks")), "n1", "x", "", "root@pam");
        Files.writeString(old.file(), "TASK ERROR: https://ann:hunter2@example.org/\n");
        var tasks =
                new ProcessTasks(home, new NodeIdentity(1, "n1"), idle(NodeProcess.class), idle(ClusterStatus.class));
        var task = tasks.find(old.upid(), new RootCaller()).orElseThrow();
        assertThat(task.exitStatus()).isEqualTo("https://***@example.org/");
        assertThat(tasks.log(task)).containsExactly("TASK ERROR: https://***@example.org/");
    }
}

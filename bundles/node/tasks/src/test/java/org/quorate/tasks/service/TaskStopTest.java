package org.quorate.tasks.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.RootCaller;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.status.ClusterStatus;
import org.quorate.tasks.Cancellation;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

@Timeout(30)
class TaskStopTest {
    private final ProcessTasks tasks;
    private final CompletableFuture<Thread> arrived = new CompletableFuture<>();
    private final CountDownLatch proceed = new CountDownLatch(1);

    TaskStopTest(@TempDir Path directory) {
        var home = new NodeHome(directory, directory, Optional.empty(), Optional.empty());
        tasks = new ProcessTasks(home, new NodeIdentity(1, "n1"), idle(NodeProcess.class), idle(ClusterStatus.class));
    }

    @Test
    void anInterruptedChannelDoesNotBreakTheRollback() throws Exception {
        var task = start((Tasks.Stoppable) log -> {
            var pipe = Pipe.open();
            try (var _ = pipe.sink();
                    var source = pipe.source();
                    var _ = Cancellation.interruptible()) {
                arrived.complete(Thread.currentThread());
                source.read(ByteBuffer.allocate(1));
            } catch (IOException e) {
                proceed.await();
                log.accept("rolled back");
                throw new IOException("cannot read", e);
            }
        });
        assertThat(tasks.stop(task, "ann@pve")).isEmpty();
        assertThat(tasks.stop(task, "bob@pve")).isEmpty();
        assertThat(finish(task)).isEqualTo("stopped by ann@pve");
        assertThat(tasks.log(task)).containsExactly("rolled back", "cannot read", "TASK ERROR: stopped by ann@pve");
    }

    @Test
    void aRequestOutsideASectionWaitsForTheCommit() throws Exception {
        var task = start((Tasks.Stoppable) log -> {
            pause();
            log.accept("allocated");
            Cancellation.commit("it is complete");
            log.accept("attached");
        });
        assertThat(tasks.stop(task, "ann@pve")).isEmpty();
        finish(task);
        assertThat(tasks.log(task)).containsExactly("allocated", "TASK ERROR: stopped by ann@pve");
    }

    @Test
    void aRequestAfterTheCommitIsRefused() throws Exception {
        var task = start((Tasks.Stoppable) _ -> {
            Cancellation.commit("the copy is complete");
            try (var _ = Cancellation.interruptible()) {
                pause();
            }
        });
        assertThat(tasks.stop(task, "ann@pve"))
                .contains("this qmmove task can no longer be stopped, because the copy is complete");
        assertThat(finish(task)).isEqualTo("OK");
        assertThat(tasks.stop(task, "ann@pve")).as("a task that has ended").isEmpty();
    }

    @Test
    void otherWorkIsNeverInterrupted() throws Exception {
        var task = start(_ -> {
            try (var _ = Cancellation.interruptible()) {
                pause();
            }
        });
        assertThat(tasks.stop(task, "ann@pve").orElseThrow()).contains("cannot be stopped");
        assertThat(finish(task)).isEqualTo("OK");
    }

    @Test
    void completeWorkKeepsItsResult() throws Exception {
        var task = start((Tasks.Stoppable) _ -> pause());
        assertThat(tasks.stop(task, "ann@pve")).isEmpty();
        finish(task);
        assertThat(tasks.log(task)).containsExactly("the stop request of ann@pve came too late", "TASK OK");
    }

    private void pause() throws InterruptedException {
        arrived.complete(Thread.currentThread());
        proceed.await();
    }

    private Task start(Tasks.Work work) throws Exception {
        var upid = Upid.parse(tasks.run("qmmove", "100", "root@pam", work)).orElseThrow();
        arrived.get();
        return tasks.find(upid, new RootCaller()).orElseThrow();
    }

    private String finish(Task task) throws Exception {
        proceed.countDown();
        arrived.get().join();
        return tasks.find(task.upid(), new RootCaller()).orElseThrow().exitStatus();
    }

    private static <T> T idle(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null));
    }
}

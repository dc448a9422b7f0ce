package org.quorate.tasks.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.node.NodeIdentity;
import org.quorate.operations.DirectCalls;
import org.quorate.spi.command.ProgramResult;
import org.quorate.tasks.PublishedTask;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

class TaskOperationsTest {
    private static final Upid RUNNING = new Upid("n1", 2, 60, 60, "clusterjoin", "", "joe@pve");
    private static final Upid FAILED = new Upid("n1", 1, 0, 0, "clustercreate", "lab", "joe@pve");
    private static final List<String> LOG = List.of("a\u001b[2Jb", "TASK ERROR: no link");

    private final DirectCalls calls = new DirectCalls(new TaskOperations(new TwoTasks(), new NodeIdentity(1, "n1")));

    private ProgramResult run(String... line) throws Exception {
        return (ProgramResult) Objects.requireNonNull(calls.command(line));
    }

    @Test
    void listShowsTheTasksOfAllUsers() throws Exception {
        assertThat(run("task", "list").output().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "UPID Started Status",
                        RUNNING + " 1970-01-01T00:01:00Z running",
                        FAILED + " 1970-01-01T00:00:00Z no link");
    }

    @Test
    void logReplacesControlCharactersOnlyInText() throws Exception {
        var result = run("task", "log", FAILED.toString());
        assertThat(result.output()).isEqualTo("a?[2Jb\nTASK ERROR: no link\n");
        assertThat(result.value()).contains(LOG);
    }

    @Test
    void logExplainsEachFailure() {
        assertThatThrownBy(() -> run("task", "log", "17")).hasMessageContaining("must be a UPID");
        assertThatThrownBy(() -> run("task", "log", FAILED.toString().replace("lab", "other")))
                .hasMessageContaining("has no task")
                .hasMessageEndingWith("see 'quorate task list'");
        assertThatThrownBy(() -> run("task", "log", FAILED.toString().replace("n1", "n2")))
                .hasMessageEndingWith("run the command on n2");
        assertThatThrownBy(() -> run("task", "log", RUNNING.toString()))
                .hasMessageContaining("cannot read the log of " + RUNNING);
    }

    private static final class TwoTasks implements Tasks {
        @Override
        public String run(String type, String subject, String user, Work work) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String start(String type, String subject, String user, List<String> arguments, String input) {
            throw new AssertionError("the commands only read");
        }

        @Override
        public List<Task> list(Caller caller) {
            return caller.may("Sys.Audit", "/nodes/n1")
                    ? List.of(new Task(RUNNING, Optional.empty(), ""), new Task(FAILED, Optional.of(5L), "no link"))
                    : List.of();
        }

        @Override
        public Optional<Task> find(Upid upid, Caller caller) {
            return list(caller).stream()
                    .filter(task -> task.upid().equals(upid))
                    .findFirst();
        }

        @Override
        public List<String> log(Task task) throws IOException {
            if (task.upid().equals(RUNNING)) {
                throw new IOException("deleted");
            }
            return LOG;
        }

        @Override
        public List<PublishedTask> listCluster(Caller caller) {
            return List.of();
        }
    }
}

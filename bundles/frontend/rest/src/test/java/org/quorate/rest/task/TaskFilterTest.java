package org.quorate.rest.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.quorate.tasks.Task;
import org.quorate.tasks.Upid;

class TaskFilterTest {
    private static final List<Task> TASKS = List.of(
            new Task(new Upid("n1", 1, 1, 10, "vzdump", "100", "root@pam"), Optional.of(11L), "OK"),
            new Task(new Upid("n1", 2, 1, 20, "vzdump", "101", "Ann@pve"), Optional.of(21L), "disk full"),
            new Task(new Upid("n1", 3, 1, 30, "clusterjoin", "", "root@pam"), Optional.empty(), ""));

    private static List<Long> selected(Consumer<TaskFilter> parameter) {
        var filter = new TaskFilter();
        parameter.accept(filter);
        return TASKS.stream()
                .filter(filter::matches)
                .map(task -> task.upid().pid())
                .toList();
    }

    @Test
    void eachParameterSelectsItsTasks() {
        assertThat(selected(filter -> filter.errors = false)).containsExactly(1L, 2L, 3L);
        assertThat(selected(filter -> filter.errors = true)).containsExactly(2L);
        assertThat(selected(filter -> filter.type = "vzdump")).containsExactly(1L, 2L);
        assertThat(selected(filter -> filter.user = "ann")).containsExactly(2L);
        assertThat(selected(filter -> filter.guest = 100L)).containsExactly(1L);
        assertThat(selected(filter -> filter.since = 20L)).containsExactly(2L, 3L);
        assertThat(selected(filter -> filter.until = 20L)).containsExactly(1L, 2L);
        assertThat(selected(filter -> filter.source = "archive")).containsExactly(1L, 2L);
        assertThat(selected(filter -> filter.source = "active")).containsExactly(3L);
        assertThat(selected(filter -> filter.results = "ok,unknown")).containsExactly(1L, 3L);
    }
}

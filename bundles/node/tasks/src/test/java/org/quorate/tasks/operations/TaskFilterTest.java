package org.quorate.tasks.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.access.RootCaller;
import org.quorate.node.NodeIdentity;
import org.quorate.operations.DirectCalls;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

class TaskFilterTest {
    private static final List<Task> TASKS = List.of(
            new Task(new Upid("n1", 1, 1, 10, "vzdump", "100", "root@pam"), Optional.of(11L), "OK"),
            new Task(new Upid("n1", 2, 1, 20, "vzdump", "101", "Ann@pve"), Optional.of(21L), "disk full"),
            new Task(new Upid("n1", 3, 1, 30, "clusterjoin", "", "root@pam"), Optional.empty(), ""));

    private static List<Long> selected(String parameter) throws Exception {
        var tasks = (Tasks)
                Proxy.newProxyInstance(Tasks.class.getClassLoader(), new Class<?>[] {Tasks.class}, (_, _, _) -> TASKS);
        var reply = new DirectCalls(new TaskOperations(tasks, new NodeIdentity(1, "n1")))
                .request(new RootCaller(), "GET /nodes/n1/tasks", parameter);
        return ((List<?>) Objects.requireNonNull(reply))
                .stream().map(task -> (Long) ((Map<?, ?>) task).get("pid")).toList();
    }

    @Test
    void eachParameterSelectsItsTasks() throws Exception {
        assertThat(selected("errors=false")).containsExactly(1L, 2L, 3L);
        assertThat(selected("errors=true")).containsExactly(2L);
        assertThat(selected("typefilter=vzdump")).containsExactly(1L, 2L);
        assertThat(selected("userfilter=ann")).containsExactly(2L);
        assertThat(selected("vmid=100")).containsExactly(1L);
        assertThat(selected("since=20")).containsExactly(2L, 3L);
        assertThat(selected("until=20")).containsExactly(1L, 2L);
        assertThat(selected("source=archive")).containsExactly(1L, 2L);
        assertThat(selected("source=active")).containsExactly(3L);
        assertThat(selected("statusfilter=ok,unknown")).containsExactly(1L, 3L);
    }
}

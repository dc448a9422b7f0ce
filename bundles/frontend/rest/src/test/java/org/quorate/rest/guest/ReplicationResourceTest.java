package org.quorate.rest.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.core.SecurityContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;

class ReplicationResourceTest {
    private String file = "";

    private final ReplicationResource resource = new ReplicationResource(
            fake(
                    NodeDirectory.class,
                    (_, _, name) -> Optional.of(new ClusterNode(1, (String) name[0], "", false, true))
                            .filter(node -> node.name().matches("n[123]"))),
            fake(
                    Inventory.class,
                    (_, _, id) -> Optional.of(new Guest(
                            (Long) id[0],
                            "qemu",
                            "n1",
                            "unknown",
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Map.of()))),
            fake(ClusterTree.class, (_, method, arguments) -> {
                if (method.getName().equals("content")) {
                    return file.getBytes(UTF_8);
                }
                file = new String(((FileEdit<?>) arguments[1]).apply(file.getBytes(UTF_8)), UTF_8);
                return true;
            }));

    /** Has every privilege on guest 100, and no other. */
    private final SecurityContext user = fake(
            SecurityContext.class,
            (_, _, _) -> fake(
                    Caller.class,
                    (_, method, arguments) -> method.getName().equals("may") && arguments[1].equals("/vms/100")));

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void create(String id, String target) throws InterruptedException {
        resource.create(id, "local", OpenParameters.of(Map.of("target", target, "comment", "100%: yes")), user);
    }

    @Test
    void aJobIsCreatedChangedAndRemoved() throws InterruptedException {
        create("100-0", "n2");
        assertThat(file).isEqualTo("local: 100-0\n\tcomment 100%25%3A yes\n\tsource n1\n\ttarget n2\n");
        resource.update("100-0", UpdateParameters.of(null, "comment"), OpenParameters.of(Map.of("rate", "10")), user);
        assertThat(resource.read("100-0", user).keys()).isEqualTo(Map.of("source", "n1", "target", "n2", "rate", 10L));
        resource.delete("100-0", null, null, new DigestParameter(), user);
        assertThat(file).contains("remove_job full");
        resource.delete("100-0", null, true, new DigestParameter(), user);
        assertThat(file).contains("remove_job local");
        resource.delete("100-0", true, null, new DigestParameter(), user);
        assertThat(file).isEmpty();
    }

    @Test
    void conflictingJobsAndOtherGuestsAreRefused() {
        var before = "local: 100-0\n\ttarget n2\n\nlocal: 101-0\n\ttarget n2\n";
        file = before;
        for (var job : List.of("100-0 n3", "100-1 n2", "100-1 n1", "100-1 n9", "101-1 n3")) {
            assertThatThrownBy(() -> create(job.substring(0, 5), job.substring(6)))
                    .as(job)
                    .isInstanceOf(ApiException.class);
        }
        assertThat(file).isEqualTo(before);
        assertThat(resource.list(user)).extracting(ReplicationResource.Job::id).containsExactly("100-0");
    }
}

package org.quorate.storage.replication.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;

class JobOperationsTest {
    private String file = "";

    private final DirectCalls calls = new DirectCalls(new JobOperations(
            fake(
                    NodeDirectory.class,
                    (_, _, name) -> Optional.of(new ClusterNode(1, (String) name[0], "", false, true))
                            .filter(node -> node.name().matches("n[123]"))),
            fake(
                    Inventory.class,
                    (_, _, id) -> Optional.of(new Guest(
                            (Long) id[0],
                            id[0].equals(200L) ? "lxc" : "qemu",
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
                if (method.getName().equals("snapshot")) {
                    var tree = new MemoryTree();
                    tree.texts().put("replication.cfg", file);
                    return tree.snapshot();
                }
                file = new String(((FileEdit<?>) arguments[1]).apply(file.getBytes(UTF_8)), UTF_8);
                return true;
            })));

    /** Has every privilege on guest 100, and no other. */
    private final Caller user = fake(
            Caller.class,
            (_, method, arguments) -> method.getName().equals("getName")
                    ? "joe@pve"
                    : method.getName().equals("may") && arguments[1].equals("/vms/100"));

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void create(Caller caller, String id, String target) throws InterruptedException {
        calls.request(
                caller, "POST /cluster/replication", "id=" + id, "type=local", "target=" + target, "comment=100%: yes");
    }

    @Test
    void aJobIsCreatedChangedAndRemoved() throws InterruptedException {
        create(user, "100-0", "n2");
        assertThat(file).isEqualTo("local: 100-0\n\tcomment 100%25%3A yes\n\tsource n1\n\ttarget n2\n");
        calls.request(user, "PUT /cluster/replication/100-0", "delete=comment", "rate=10");
        assertThat(calls.request(user, "GET /cluster/replication/100-0"))
                .asString()
                .contains("rate=10, source=n1, target=n2")
                .doesNotContain("comment");
        calls.request(user, "DELETE /cluster/replication/100-0");
        assertThat(file).contains("remove_job full");
        calls.request(user, "DELETE /cluster/replication/100-0", "keep=1");
        assertThat(file).contains("remove_job local");
        calls.request(user, "DELETE /cluster/replication/100-0", "force=1");
        assertThat(file).isEmpty();
    }

    @Test
    void conflictingJobsAndOtherGuestsAreRefused() throws InterruptedException {
        var before = "local: 100-0\n\ttarget n2\n\nlocal: 101-0\n\ttarget n2\n";
        file = before;
        for (var job : List.of("100-0 n3", "100-1 n2", "100-1 n1", "100-1 n9", "101-1 n3")) {
            assertThatThrownBy(() -> create(user, job.substring(0, 5), job.substring(6)))
                    .as(job)
                    .isInstanceOf(OperationException.class);
        }
        assertThat(file).isEqualTo(before);
        assertThat(calls.request(user, "GET /cluster/replication"))
                .asString()
                .contains("id=100-0")
                .doesNotContain("101-0");
    }

    @Test
    void theRouteAndTheCommandRefuseAContainer() {
        assertThatThrownBy(() -> create(new RootCaller(), "200-0", "n2"))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        refusal -> assertThat(refusal.errors().get("id")).contains("is a container"));
        assertThatThrownBy(() -> calls.command("pvesr", "create-local-job", "200-0", "n2"))
                .hasMessageContaining("is a container");
        assertThat(file).isEmpty();
    }

    @Test
    void commandsEditTheJobAndRefuseBadInput() throws Exception {
        var plain = "local: 100-0\n\tsource a\n\ttarget b\n";
        file = plain;
        calls.command("pvesr update 100-0 --disable --rate=2.5 -comment a:b".split(" "));
        for (var line : List.of(
                "100-0 --schedule 61",
                "100-0 --target c",
                "100-0 --delete target",
                "101-0 --rate 1",
                "x",
                "100-0",
                "100-0 --rate 1 --digest=",
                "100-0 --rate 1 --digest 0")) {
            assertThatThrownBy(() -> calls.command(("pvesr update " + line).split(" ")))
                    .as(line)
                    .isInstanceOf(CommandFailedException.class);
        }
        assertThat(file).isEqualTo(plain + "\tcomment a%3Ab\n\tdisable 1\n\trate 2.5\n");
        assertThat(calls.command("pvesr", "list")).asString().containsPattern("100-0 +local/b +\\*/15 +2.5 +no");
        calls.command("pvesr update 100-0 --disable 0 --delete rate,comment".split(" "));
        assertThat(calls.command("pvesr", "list")).asString().containsPattern("100-0 +local/b +\\*/15 +- +yes");
        assertThat(file).isEqualTo(plain);
        calls.command("pvesr", "disable", "100-0");
        calls.command("pvesr", "enable", "100-0");
        assertThat(file).isEqualTo(plain);
    }
}

package org.quorate.clusterfs.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;

class FileOperationsTest {
    private final MemoryTree tree = new MemoryTree();
    private final Demands demands = (Demands) Proxy.newProxyInstance(
            Demands.class.getClassLoader(),
            new Class<?>[] {Demands.class},
            (_, _, arguments) -> Optional.of(tree).filter(((Class<?>) arguments[0])::isInstance));
    private final DirectCalls calls = new DirectCalls(new FileOperations(tree, demands), new TreeOperations(demands));

    @Test
    void onlyTheCheckedCommandCreatesDirectories() throws Exception {
        assertThatThrownBy(() -> calls.command("tree", "put", "a/b", "text")).hasMessageEndingWith("(ENOENT)");
        calls.command("file", "put", "/a//b", "text");
        assertThat(tree.content("a/b")).asString().isEqualTo("text\n");
    }

    @Test
    void onlyTheUncheckedCommandChangesAGuardedFile() throws Exception {
        calls.command("file", "mkdir", "ha");
        calls.command("tree", "put", "ha/fence.cfg", "-x");
        assertThatThrownBy(() -> calls.command("file", "remove", "ha/fence.cfg"))
                .hasMessageContaining("staged");
        assertThat(tree.content("ha/fence.cfg")).asString().isEqualTo("-x\n");
    }

    @Test
    void aRevertNamesTheMissingFeature() {
        assertThatThrownBy(() -> calls.command("file", "revert", "a", "1"))
                .hasMessageContaining("feature enable history");
    }
}

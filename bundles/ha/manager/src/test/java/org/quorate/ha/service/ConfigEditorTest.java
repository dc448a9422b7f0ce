package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeStatus;

class ConfigEditorTest {
    @Test
    void aMissingQuorumIsReportedBeforeAnyFileIsUsed() {
        var tree = (ClusterTree) Proxy.newProxyInstance(
                ClusterTree.class.getClassLoader(), new Class<?>[] {ClusterTree.class}, (_, method, _) -> {
                    if (!method.getName().equals("status")) {
                        throw new AssertionError("unexpected call of " + method.getName());
                    }
                    return new TreeStatus(1, 1, 0, 1, 1, false, "synced", List.of(1), "");
                });
        var timing = new GuardedRuntime.Timing(Duration.ofMinutes(1), Duration.ofMinutes(1));
        var runtimes = new Runtimes(timing, new ProcessMemory(NodeLifecycle.current(), "config-editor-test"), () -> 1);
        try {
            var editor = new ConfigEditor(tree, new OptionCheck(runtimes, _ -> {}), Set::of);
            assertRefused(() -> editor.create(HaFile.RESOURCES, "vm:100", Map.of()));
            assertRefused(
                    () -> editor.update(HaFile.RESOURCES, "vm:100", Map.of("state", "stopped"), Optional.empty()));
            assertRefused(
                    () -> editor.update(HaFile.RESOURCES, "vm:100", Map.of("state", "ignored"), Optional.empty()));
            assertRefused(() -> editor.remove(HaFile.RESOURCES, "vm:100"));
        } finally {
            runtimes.close();
        }
    }

    private static void assertRefused(ThrowingCallable change) {
        assertThatThrownBy(change)
                .isInstanceOf(HaRefusedException.class)
                .hasMessageContainingAll("no quorum", "pvecm explain");
    }
}

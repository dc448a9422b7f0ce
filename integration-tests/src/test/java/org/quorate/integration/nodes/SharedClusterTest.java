package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.singleton.Quorate;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.integration.corosync.Command;

@Tag("system")
class SharedClusterTest {
    @Test
    void theNextUserGetsTheSameNodesResetUnlessATestHasFailed() throws Exception {
        try (var shared = new SharedCluster()) {
            var first = shared.acquire();
            long pid = first.pid(1);
            Files.writeString(first.file(1, "left-over"), "text");
            Files.writeString(
                    Files.createDirectories(first.file(1, "nodes/n2/qemu-server"))
                            .resolve("100.conf"),
                    "memory: 32\n");
            TestPlugin.of("com.example.left", "1.0.0", Quorate.class)
                    .write(first.home(1).resolve("deploy/left.jar"));
            Await.match("com.example.left", () -> first.log(1));
            first.kill(3);
            shared.checkNodes();

            var second = shared.acquire();
            assertThat(second.pid(1)).isEqualTo(pid);
            assertThat(second.status(3, "Total votes")).isEqualTo("3");
            assertThat(second.tree(3)).doesNotContainKeys("left-over", "nodes/n2/qemu-server/100.conf");
            assertThat(second.shell(1, "plugin:list").output() + second.log(1)).doesNotContain("com.example.left");

            second.signal(2, "KILL");
            Await.until("n2 has exited", () -> !second.isRunning(2));
            assertThatThrownBy(shared::checkNodes).hasMessageContaining("n2 has exited unexpectedly");
            assertThat(shared.acquire().pid(1)).isNotEqualTo(pid);
            assertThat(first.isRunning(1)).isFalse();
            assertThat(first.home(1).resolve("log/quorate.log")).content().contains("com.example.left");
            Command.of("rm", "-r", first.directory().toString()).output();
        }
    }
}

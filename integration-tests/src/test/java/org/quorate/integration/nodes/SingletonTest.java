package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.singleton.Quorate;
import com.example.singleton.Singleton;
import com.example.singleton.Stubborn;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Components with {@code @ClusterSingleton} and {@code @WhileQuorate} on three nodes. */
@Tag("system")
@Tag("safety")
@SharesCluster
class SingletonTest {
    @Test
    void aSingletonRunsOnOneNodeMovesWhenThatDiesAndStopsWithoutQuorum(TestCluster cluster) throws Exception {
        for (int node = 1; node <= 3; node++) {
            TestPlugin.of("com.example.singleton", "1.0.0", Singleton.class, Quorate.class)
                    .write(cluster.home(node).resolve("deploy/singleton.jar"));
        }
        Await.until("all three are quorate", () -> nodesWith(cluster, "quorate").size() == 3);
        int first = awaitLeader(cluster);
        long firstToken = token(cluster, first);

        cluster.kill(first);
        Files.delete(cluster.home(first).resolve("singleton"));
        int second = awaitLeader(cluster);
        assertThat(token(cluster, second)).isGreaterThan(firstToken);
        assertThat(cluster.log(second)).contains("when the previous leader's lease has expired");

        int third = 6 - first - second;
        for (int node : List.of(second, third)) {
            TestPlugin.of("com.example.stubborn", "1.0.0", Stubborn.class)
                    .write(cluster.home(node).resolve("deploy/stubborn.jar"));
        }
        Await.until(
                "a second singleton runs", () -> !nodesWith(cluster, "stubborn").isEmpty());
        assertThat(nodesWith(cluster, "stubborn")).containsExactly(second);

        cluster.kill(third);
        Await.until(
                "the component that needs quorum has stopped",
                () -> !nodesWith(cluster, "quorate").contains(second));
        Await.until(
                "the singleton has stopped despite the other one",
                () -> nodesWith(cluster, "singleton").isEmpty());
        Await.match(
                "plugin com.example.stubborn 1.0.0: activation or deactivation for condition leader did not return",
                () -> cluster.log(second));
        cluster.kill(second);
    }

    @Test
    void aLeaderThatStopsHandsOverWithoutWaitingForItsLease(TestCluster cluster) throws Exception {
        for (int node = 1; node <= 3; node++) {
            TestPlugin.of("com.example.singleton", "1.0.0", Singleton.class, Quorate.class)
                    .write(cluster.home(node).resolve("deploy/singleton.jar"));
        }
        Await.until("all three are quorate", () -> nodesWith(cluster, "quorate").size() == 3);
        int first = awaitLeader(cluster);
        cluster.end(first);
        int second = awaitLeader(cluster);
        assertThat(second).isNotEqualTo(first);
        assertThat(cluster.log(second)).doesNotContain("lease has expired");
    }

    private static int awaitLeader(TestCluster cluster) {
        Await.until(
                "a node runs the singleton",
                () -> token(cluster, nodesWith(cluster, "singleton").getFirst()) > 0);
        assertThat(nodesWith(cluster, "singleton")).hasSize(1);
        return nodesWith(cluster, "singleton").getFirst();
    }

    private static long token(TestCluster cluster, int node) throws IOException {
        return Long.parseLong(
                Files.readString(cluster.home(node).resolve("singleton")).replace(" true", ""));
    }

    private static List<Integer> nodesWith(TestCluster cluster, String file) {
        return IntStream.rangeClosed(1, 3)
                .filter(node -> Files.exists(cluster.home(node).resolve(file)))
                .boxed()
                .toList();
    }
}

package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.matrix.Extensions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each extension point, with each fault. */
@Tag("system")
class PluginFaultMatrixTest extends FaultMatrix {
    /** Their calls come only from users, and none is known to be free of effects. A fault fails that call alone. */
    private static final Set<String> NOT_CALLED = Set.of(
            "com.example.shellcommand",
            "com.example.restresource",
            "com.example.page",
            "com.example.peer",
            "com.example.references");

    /** It withholds the votes of its node, so it runs only on one node, during its own cases. */
    private static final String ABSTAINER = "com.example.abstainer";

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        var plugins = extensions();
        plugins.remove(ABSTAINER);
        startCluster(directory, "sharedport", plugins);
    }

    @AfterEach
    void removeAbstainer() throws IOException {
        if (Files.deleteIfExists(cluster.home(2).resolve("deploy/abstainer.jar"))) {
            Await.until(
                    "n2 votes again",
                    () -> !cluster.shell(2, "bundle:list").output().contains(ABSTAINER));
        }
    }

    static Stream<Arguments> cases() {
        return extensions().keySet().stream()
                .filter(name -> name.matches(System.getProperty("matrix.bundles", ".*")))
                .flatMap(name -> Stream.of(BundleFault.values()).map(fault -> Arguments.of(name, fault)));
    }

    /** A new extension point needs a fixture, or an entry in one of these lists. */
    @Test
    void eachExtensionPointHasAFixture() throws IOException {
        var notServices = List.of(
                "CommandResult",
                "DiskImage",
                "DiskSnapshot",
                "FileEdit",
                "GroupListener",
                "TerminalChannel",
                "TransportSession");
        var inBuiltInMatrix =
                List.of("DiskImages", "LiveMigration", "MovableRuntime", "ReplicaGuard", "Replicas", "TreeStore");
        var declared = new TreeSet<String>();
        try (var files = Files.walk(Path.of("../bundles/contract"))) {
            for (var file : files.filter(path -> path.toString().matches(".*/src/main/.*\\.java"))
                    .toList()) {
                if (Files.readString(file).contains("\n@ConsumerType")) {
                    declared.add(String.valueOf(file.getFileName()).replace(".java", ""));
                }
            }
        }
        declared.removeAll(notServices);
        declared.removeAll(inBuiltInMatrix);
        assertThat(extensions().values().stream()
                        .flatMap(type -> Stream.of(type.getInterfaces()))
                        .map(Class::getSimpleName))
                .containsAll(declared)
                .contains("FenceAgent");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aFaultyPluginIsRolledBackOnTheFirstNode(String name, BundleFault fault) throws Exception {
        boolean inCall = fault == BundleFault.THROWING_CALL || fault == BundleFault.HANG;

        if (name.equals(ABSTAINER)) {
            Files.copy(build(name, Extensions.Abstainer.class), cluster.home(2).resolve("deploy/abstainer.jar"));
            Await.match(
                    name + " +n2 +1.0.0 +active",
                    () -> cluster.shell(2, "plugin:list").output());
        }
        assertThat(isRefused(name, built(name), fault, false)).isEqualTo(!inCall || !NOT_CALLED.contains(name));
        assertThat(hasExited()).isFalse();
    }
}

package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each running built-in bundle that has components, with each fault. Each subclass has a part, so that it fits into a turn of the rotation. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BuiltInFaultMatrix extends FaultMatrix {
    private static final int PARTS = 4;

    /** The node refuses any replacement of these. */
    private static final Set<String> FIXED = Set.of("org.quorate.plugins", "org.quorate.node.runtime");

    private final int part;

    BuiltInFaultMatrix(int part) {
        this.part = part;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        var plugins = extensions();
        plugins.keySet()
                .retainAll(Stream.of(
                                "agent", "resources", "storage", "passwords", "watchdogs", "operations", "shellcommand")
                        .map(name -> "com.example." + name)
                        .toList());
        startCluster(directory, "knet", plugins);
    }

    private static Map<String, Path> bundles() throws Exception {
        var running = cluster.shell(2, "bundle:list").output();
        var bundles = new TreeMap<String, Path>();
        try (var jars = Files.newDirectoryStream(
                Program.ofDistribution().path().resolveSibling("../system"), "org.quorate.*.jar")) {
            for (var jar : jars) {
                var name = String.valueOf(jar.getFileName()).replaceFirst("-.*", "");
                if (!FIXED.contains(name)
                        && List.of(running.split("\\s+", -1)).contains(name)
                        && !BundleFault.components(jar).isEmpty()) {
                    bundles.put(name, jar);
                }
            }
        }
        assertThat(bundles).containsKeys("org.quorate.clusterfs.fuse", "org.quorate.ha", "org.quorate.rest");
        return bundles;
    }

    List<Arguments> cases() throws Exception {
        var selected = System.getProperty("matrix.bundles");
        var cases = new ArrayList<Arguments>();
        int index = 0;
        for (var bundle : bundles().entrySet()) {
            if (selected == null ? index++ % PARTS == part - 1 : bundle.getKey().matches(selected)) {
                for (var fault : BundleFault.values()) {
                    cases.add(Arguments.of(bundle.getKey(), fault, bundle.getValue()));
                }
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("cases")
    void aFaultyReplacementIsRolledBackOnTheFirstNode(String name, BundleFault fault, Path original) throws Exception {
        assertThat(isRefused(name, original, fault)).isTrue();
    }
}

package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

    /** No component of these is activated, because the nodes use another engine. */
    private static final Set<String> UNUSED_ENGINES = Set.of("org.quorate.group.corosync", "org.quorate.group.local");

    /** The gate accepts a fault in the calls of these, and all functions must work nevertheless. */
    private static final Set<String> NOT_CALLED = Set.of(
            "org.quorate.access.ldap", // no realm has its type
            "org.quorate.transport.udp", // the ring uses knet
            "org.quorate.transport.udpu",
            "org.quorate.bench", // has only Gogo commands
            "org.quorate.conditions", // its components have no public method
            "org.quorate.fence.exec");

    /** A failure of these is a fatal error of the node, which then starts with the previous version. */
    private static final Set<String> VITAL =
            Set.of("org.quorate.quorum", "org.quorate.compression.lz4", "org.quorate.compression.zstd");

    private final int part;

    BuiltInFaultMatrix(int part) {
        this.part = part;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        startCluster(directory, "knet", usedExtensions());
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
        boolean inCall = fault == BundleFault.THROWING_CALL || fault == BundleFault.HANG;
        boolean harmless = (inCall && NOT_CALLED.contains(name))
                || (fault != BundleFault.UNLOADABLE_CLASS && UNUSED_ENGINES.contains(name));
        assertThat(isRefused(name, original, fault, true)).isEqualTo(!harmless);
        // The Jakarta REST whiteboard recurses for a long time if an extension throws, so this call blocks the bundle's
        // stop.
        boolean blocks = fault == BundleFault.HANG || (inCall && name.equals("org.quorate.rest"));
        if (!blocks && !VITAL.contains(name)) {
            assertThat(hasExited()).as("n2 has exited").isFalse();
        }
    }
}

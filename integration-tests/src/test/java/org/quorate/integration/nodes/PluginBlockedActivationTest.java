package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A case of the matrix with the default timeout, within which Felix SCR gives up its locks, so that a blocked bundle does stop. */
@Tag("system")
class PluginBlockedActivationTest extends FaultMatrix {
    private static final String STORE = "org.quorate.clusterfs.sqlite";

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        startCluster(directory, "knet", usedExtensions(), 30);
    }

    @Test
    void theNodeRecoversFromAReplacementThatBlocksTheConstructorOfAnotherBundle() throws Exception {
        try (var jars = Files.newDirectoryStream(
                Program.ofDistribution().path().resolveSibling("../system"), STORE + "-*.jar")) {
            assertThat(isRefused(STORE, jars.iterator().next(), BundleFault.HANG, true))
                    .isTrue();
        }
        assertThat(cluster.log(2)).contains("it blocks org.quorate.clusterfs; the node exits");
    }
}

package org.quorate.integration.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.node.mode.BundleDirectory;

/** The assembly and {@link BundleDirectory} must agree on where the bundles are. */
class BundleDirectoriesTest {
    private static final Path DISTRIBUTION = Path.of("../distribution/target/quorate");

    @Test
    void everyDirectoryWithJarsIsABundleDirectoryOrTheClassPath() throws IOException {
        try (var jars = Files.find(DISTRIBUTION, 2, (file, _) -> file.toString().endsWith(".jar"))) {
            assertThat(jars.map(Path::getParent)
                            .distinct()
                            .filter(directory -> !directory.endsWith("lib"))
                            .toList())
                    .containsExactlyInAnyOrderElementsOf(BundleDirectory.allIn(DISTRIBUTION));
        }
    }
}

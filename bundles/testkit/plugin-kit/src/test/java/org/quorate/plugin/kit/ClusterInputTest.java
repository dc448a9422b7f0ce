package org.quorate.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.jar.JarInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of the test cluster that need no node. {@code ClusterExtensionTest} in integration-tests starts nodes. */
class ClusterInputTest {
    @TempDir
    Path directory;

    @Test
    void aDirectoryOfClassesIsPackedWithItsManifestFirst() throws IOException {
        var classes = directory.resolve("classes");
        Files.createDirectories(classes.resolve("META-INF"));
        Files.writeString(classes.resolve("A.class"), "");
        Files.writeString(
                classes.resolve("META-INF/MANIFEST.MF"),
                "Manifest-Version: 1.0\nBundle-SymbolicName: com.example.a;singleton:=true\nBundle-Version: 1.2\n");
        var plugin = PluginJar.read(classes);
        plugin.copyTo(directory);
        try (var jar = new JarInputStream(Files.newInputStream(directory.resolve("deploy/com.example.a.jar")))) {
            assertThat(jar.getManifest()).isNotNull();
            assertThat(jar.getNextEntry().getName()).isEqualTo("A.class");
        }
        assertThat(plugin.isActiveIn("7  ACTIVE  1.2.0  com.example.a")).isTrue();
        assertThat(plugin.isActiveIn("7  INSTALLED  1.2.0  com.example.a\n8  ACTIVE  1.1.0  com.example.a"))
                .isFalse();
    }

    @Test
    void whatIsNotABundleIsRefusedWithARemedy() throws IOException {
        assertThatThrownBy(() -> PluginJar.read(directory.resolve("a.jar"))).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> PluginJar.read(directory)).hasMessageContaining("bnd-process");
        var text = Files.writeString(directory.resolve("a.jar"), "text");
        assertThatThrownBy(() -> PluginJar.read(text)).hasMessageContaining("no Bundle-SymbolicName");
    }

    @Test
    void invalidUseIsRefused() {
        var cluster = ClusterExtension.ofNodes(2);
        assertThatThrownBy(() -> ClusterExtension.ofNodes(4)).hasMessageContaining("1 to 3 nodes");
        assertThatThrownBy(() -> cluster.node(3)).hasMessageContaining("the ids are 1 to 2");
        assertThatThrownBy(() -> cluster.node(1)).hasMessageContaining("@RegisterExtension");
        assertThatThrownBy(() -> cluster.withFile("etc/../../x", "")).hasMessageContaining("relative path");
    }

    @Test
    void waitingRetriesAfterFailuresAndReportsTheLastOne() throws InterruptedException {
        var polls = new AtomicInteger();
        Await.untilAsserted(() -> assertThat(polls.incrementAndGet()).isEqualTo(3));
        assertThat(polls).hasValue(3);
        assertThatThrownBy(() -> Await.until("it is up", Duration.ZERO, () -> {
                    throw new IOException("refused");
                }))
                .hasMessageEndingWith("waiting until it is up: refused");
    }
}

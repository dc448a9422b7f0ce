package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The start script uses an AOT cache only while it matches the distribution. Each test changes its own copy. */
@Tag("slow")
class AotCacheTest {
    private static final String LOG_CLASSES = "-Xlog:class+load";
    private static final String FROM_CACHE = "org.quorate.cli.Main source: shared objects file";
    private static final String FROM_JAR = "org.quorate.cli.Main source: file:";

    @TempDir
    Path copy;

    @BeforeEach
    void copyTheDistribution() throws Exception {
        var bin = Objects.requireNonNull(Program.ofDistribution().path().getParent());
        var result = new Program(Path.of("cp"))
                .run("-a", bin.toString(), bin.resolveSibling("lib").toString(), copy.toString());
        assertThat(result.exitCode()).as("%s", result).isZero();
        // A build with packages has a runtime, for which its caches were recorded.
        for (var name : List.of("system", "runtime")) {
            if (Files.exists(bin.resolveSibling(name))) {
                Files.createSymbolicLink(
                        copy.resolve(name), bin.resolveSibling(name).toAbsolutePath());
            }
        }
    }

    @Test
    void aMovedDistributionUsesItsCaches() throws Exception {
        assertThat(node("")).contains(FROM_CACHE);
        assertThat(node("-Xmx6g")).contains(FROM_CACHE);
        assertThat(client()).contains(FROM_CACHE);
    }

    @Test
    void aNodeWithTheRestApiHasItsOwnCache() throws Exception {
        Files.delete(copy.resolve("lib/node.aot"));
        assertThat(run("QUORATE_JAVA_OPTS=" + LOG_CLASSES, "node", "--rest", "127.0.0.1:0", "--help"))
                .contains(FROM_CACHE);
    }

    @Test
    void aChangedJarInvalidatesBothCaches() throws Exception {
        try (var jar = FileSystems.newFileSystem(copy.resolve("lib/org.quorate.launcher.jar"))) {
            Files.writeString(jar.getPath("patch.txt"), "changed");
        }
        assertThat(node("")).contains(FROM_JAR);
        assertThat(client()).contains(FROM_JAR);
    }

    @Test
    void aDamagedCacheIsIgnored() throws Exception {
        try (var cache = new RandomAccessFile(copy.resolve("lib/node.aot").toFile(), "rw")) {
            cache.seek(cache.length() / 2);
            cache.writeBytes("damaged");
        }
        assertThat(node("")).contains(FROM_JAR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.aot", "node.aot.cksum"})
    void aMissingFileDisablesTheCache(String name) throws Exception {
        Files.delete(copy.resolve("lib").resolve(name));
        assertThat(node("")).contains(FROM_JAR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:off", "-XX:SharedArchiveFile=missing.jsa", "-XX:+UseZGC"})
    void aConflictingOptionDisablesTheCache(String option) throws Exception {
        assertThat(node(option)).contains(FROM_JAR);
    }

    @Test
    void aNodeDoesNotLoadMethodProfiles() throws Exception {
        assertThat(node("-XX:+PrintFlagsFinal")).contains(FROM_CACHE).containsPattern("AOTReplayTraining += false");
    }

    /** With the cache's method profiles, the JVM usually crashes within two restarts. */
    @Test
    void aNodeSurvivesTheUnloadingOfCachedClasses(@TempDir Path home) throws Exception {
        var log = copy.resolve("node.log");
        var variable = "QUORATE_HOME=" + home;
        var node = new Program(Path.of("env"))
                .start(
                        log,
                        variable,
                        "QUORATE_JAVA_OPTS=-Xlog:class+unload -XX:ErrorFile=" + copy.resolve("crash.log"),
                        copy.resolve("bin/quorate").toString(),
                        "node",
                        "--name",
                        "n1",
                        "--rest",
                        "127.0.0.1:0");
        try {
            run(variable, "wait-quorate", "--timeout", "100");
            assertThat(Path.of("/proc/" + node.pid() + "/maps")).content().contains("node-rest.aot");
            run(variable, "pvecm", "create", "unload", "--link0", "127.91.136.77");
            for (int i = 0; i < 4; i++) {
                run(variable, "node", "restart", "--yes");
                run(variable, "wait-quorate", "--timeout", "100");
                run(variable, "pvesh", "get", "/cluster/resources");
                new NodeFootprint(home).jcmd("GC.run");
            }
            assertThat(Files.readString(log)).contains("unloading class org.quorate.");
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private String node(String options) throws Exception {
        return run("QUORATE_JAVA_OPTS=" + LOG_CLASSES + " " + options, "node", "--help");
    }

    private String client() throws Exception {
        return run("JDK_JAVA_OPTIONS=" + LOG_CLASSES, "shell", "--help");
    }

    private String run(String variable, String... arguments) throws Exception {
        var command =
                new ArrayList<>(List.of(variable, copy.resolve("bin/quorate").toString()));
        command.addAll(List.of(arguments));
        var result = new Program(Path.of("env")).run(command.toArray(String[]::new));
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.output();
    }
}

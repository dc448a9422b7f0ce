package org.quorate.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.quorate.integration.nodes.Program;
import org.quorate.integration.nodes.TemplateTransport;
import org.quorate.plugin.kit.Await;
import org.quorate.plugin.kit.ClusterExtension;
import org.quorate.plugin.kit.ClusterNode;

/** Creates a project from each template, builds all five outside the checkout, and uses the plugins on one node. */
@Tag("system")
class SdkTest {
    private static final List<String> KINDS = List.of("fence", "transport", "command", "rest", "runtime");
    private static final Program QUORATE = Program.ofDistribution();
    private static final Path DISTRIBUTION = QUORATE.path().resolve("../..").normalize();

    static {
        System.setProperty(ClusterExtension.DISTRIBUTION, DISTRIBUTION.toString());
    }

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofNodes(1).withRest();

    @TempDir
    static Path directory;

    @AutoClose
    private static VendorMaven maven;

    private static String buildLog;
    private static ClusterNode node;

    @BeforeAll
    static void createBuildAndDeploy() throws Exception {
        for (var kind : KINDS) {
            var result = QUORATE.run("plugin", "new", kind, project(kind).toString());
            assertThat(result.exitCode()).as(result.output()).isZero();
        }
        // The aggregator is not a parent: it only saves four starts of Maven.
        Files.writeString(directory.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.example</groupId>
                  <artifactId>all</artifactId>
                  <version>1</version>
                  <packaging>pom</packaging>
                  <modules>%s</modules>
                </project>
                """.formatted(
                KINDS.stream().map(kind -> "<module>acme-" + kind + "</module>").collect(Collectors.joining())));
        maven = new VendorMaven(directory);
        buildLog = maven.run(directory, "verify", "--fail-at-end", "-DargLine=-XX:TieredStopAtLevel=1");
        for (var kind : KINDS) {
            CLUSTER.deploy(project(kind).resolve("target/acme-" + kind + "-1.0.0.jar"));
        }
        node = CLUSTER.node(1);
    }

    private static Path project(String kind) {
        return directory.resolve("acme-" + kind);
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void theProjectHasRunItsTests(String kind) {
        assertThat(buildLog)
                .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, .* in com.example.acme" + kind);
    }

    @Test
    void theFenceAgentChecksItsParameters() throws Exception {
        node.tryShell("tree:mkdir ha"); // the HA manager may have created it
        node.shell("tree:put ha/fence.cfg 'device pdu fence_acmefence plug=2\nconnect pdu node=n1'");
        Await.untilAsserted(
                () -> assertThat(node.tryShell("fence:check n1").toString()).contains("required parameter 'url'"));
    }

    @Test
    void theRuntimeRunsAService(@TempDir Path markers) throws Exception {
        Await.untilAsserted(() -> node.shell("ha:add acmeruntime:web directory=" + markers));
        Await.untilAsserted(() -> assertThat(markers.resolve("web.active")).hasContent("active"));
        node.shell("ha:set acmeruntime:web state=stopped");
        Await.untilAsserted(() -> assertThat(markers).isEmptyDirectory());
    }

    /** Follows the template's README in a demo cluster. */
    @Test
    void theTransportCarriesARingUnderWrites(@TempDir Path demo) throws Exception {
        TemplateTransport.carriesARing(
                demo, "acme-transport", project("transport").resolve("target/acme-transport-1.0.0.jar"));
    }

    @Test
    void theCommandsKeepAMessage() throws Exception {
        Await.untilAsserted(() -> node.shell("acmecommand:set hello"));
        assertThat(node.shell("acmecommand:show")).contains("hello");
    }

    @Test
    void theRouteReturnsItsRecord() throws Exception {
        Await.untilAsserted(
                () -> assertThat(node.rest().get("acme-rest").body()).contains("\"spareVotes\":0"));
    }

    /** Depends on the simulator, to show that the repository has all that it needs. */
    @Test
    void aRebuiltSdkReplacesTheCopyInTheLocalRepository(@TempDir Path rebuilt) throws Exception {
        var original = DISTRIBUTION.resolve("sdk/repository");
        var copy = rebuilt.resolve("sdk/repository");
        try (var files = Files.walk(original)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                copyWithLaterTime(file, copy.resolve(original.relativize(file.getParent())));
            }
        }
        var project = rebuilt.resolve("project");
        assertThat(QUORATE.run("plugin", "new", "runtime", project.toString()).exitCode())
                .isZero();
        var pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("org.quorate.plugin.kit", "org.quorate.simulator"));
        maven.run(project, "test", "-Dmaven.test.skip", "--lax-checksums", "-Dquorate.distribution=" + rebuilt);

        for (var artifact : List.of("org.quorate.spi", "org.quorate.simulator")) {
            assertThat(maven.localRepository().resolve("org/quorate/" + artifact))
                    .isDirectoryRecursivelyContaining("glob:**-2999*.jar");
        }
    }

    /** Moves the time of the build to the year 2999. */
    private static void copyWithLaterTime(Path file, Path target) throws IOException {
        var name = file.getFileName().toString();
        Files.createDirectories(target);
        if (name.equals("maven-metadata.xml")) {
            Files.writeString(target.resolve(name), Files.readString(file).replaceAll(">20\\d\\d(\\d{4})", ">2999$1"));
        } else if (!name.startsWith("maven-metadata")) {
            Files.copy(file, target.resolve(name.replaceAll("-20\\d\\d(\\d{4}\\.)", "-2999$1")));
        }
    }
}

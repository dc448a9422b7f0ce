package org.quorate.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Main;
import org.quorate.launcher.StartException;

class NewCommandTest {
    @TempDir
    Path directory;

    private Path distribution;
    private Path project;

    @BeforeEach
    void installTheTemplates() throws IOException {
        distribution = directory.resolve("R&D $1 __name__");
        project = directory.resolve("acme-pdu");
        var sources = Path.of("../sdk/templates");
        var templates = Files.createDirectories(distribution.resolve("sdk")).resolve("templates");
        try (var files = Files.walk(sources)) {
            for (var file : files.toList()) {
                Files.copy(file, templates.resolve(sources.relativize(file)));
            }
        }
        Files.copy(Path.of("../sdk/project.xml"), templates.resolve("project.xml"));
        System.setProperty("quorate.distribution", distribution.toString());
    }

    @AfterEach
    void forgetTheDistribution() {
        System.clearProperty("quorate.distribution");
    }

    private void create(String kind, String... options) throws StartException {
        var arguments = new ArrayList<>(List.of("new", kind, project.toString()));
        arguments.addAll(List.of(options));
        assertThat(Main.run(
                        Stream.concat(Stream.of("plugin"), arguments.stream()).toList()))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence", "transport", "command", "rest", "runtime"})
    void fillsInEveryPlaceholder(String kind) throws Exception {
        create(kind);

        assertThat(project.resolve("src/main/java/com/example/acmepdu")).isDirectoryContaining("glob:**/AcmePdu*.java");
        assertThat(project.resolve("src/test/java/com/example/acmepdu")).isDirectoryContaining("glob:**Test.java");
        try (var files = Files.walk(project)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file + Files.readString(file).replace("$1 __name__", ""))
                            .doesNotContainPattern("__[A-Za-z]+__"));
        }
    }

    @Test
    void usesTheOptionsAndKeepsThePathOfTheDistribution() throws Exception {
        Files.createDirectory(project);
        create("fence", "--group", "net.acme", "--name", "switch2", "--package", "net.acme.power");

        var pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(project.resolve("pom.xml").toFile());
        assertThat(List.of("groupId", "artifactId", "quorate.distribution"))
                .map(element -> pom.getElementsByTagName(element).item(0).getTextContent())
                .containsExactly("net.acme", "switch2", distribution.toString());
        assertThat(project.resolve("src/main/java/net/acme/power/Switch2Agent.java"))
                .content()
                .contains("package net.acme.power;", "=fence_switch2");
    }

    @ParameterizedTest
    @CsvSource({
        "store, --name, a, unknown kind of plugin 'store'",
        "fence, --name, My_Plugin, not a valid plugin name",
        "fence, --name, a-, not a valid plugin name",
        "fence, --name, switch, not a Java package name",
        "fence, --group, a<b, not a Maven group id",
        "fence, --package, ../x, not a Java package name",
        "fence, --group, org.quorate, is reserved"
    })
    void refusesInvalidArgumentsAndWritesNothing(String kind, String option, String value, String message) {
        assertThatThrownBy(() -> create(kind, option, value))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(message);
        assertThat(project).doesNotExist();
    }

    @Test
    void refusesADirectoryThatIsNotEmpty() throws IOException {
        var pom = Files.writeString(Files.createDirectory(project).resolve("pom.xml"), "mine");
        assertThatThrownBy(() -> create("rest")).hasMessageContaining("is not empty");
        assertThat(pom).hasContent("mine");
    }

    @Test
    void refusesAFile() throws IOException {
        Files.writeString(project, "mine");
        assertThatThrownBy(() -> create("rest")).hasMessageContaining("is not a directory");
    }

    @Test
    void removesAPartialProject() {
        assertThatThrownBy(() -> create("rest", "--package", "x".repeat(300)))
                .hasMessageContaining("cannot create the project");
        assertThat(project).doesNotExist();
    }

    @Test
    void reportsMissingTemplates() throws IOException {
        Files.delete(distribution.resolve("sdk/templates/project.xml"));
        assertThatThrownBy(() -> create("rest")).hasMessageContaining("install the complete distribution");
    }
}

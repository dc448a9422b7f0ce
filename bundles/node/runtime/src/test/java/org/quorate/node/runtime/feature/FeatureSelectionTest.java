package org.quorate.node.runtime.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureSelectionTest {
    @TempDir
    Path root;

    @BeforeEach
    void writeIndex() throws IOException {
        for (var name : List.of("etc", "lib", "system")) {
            Files.createDirectory(root.resolve(name));
        }
        Files.writeString(root.resolve("lib/features.tsv"), """
                feature|access|||text
                feature|console|rest||text
                feature|core|||text
                feature|fencing||manager|text
                feature|ha|fencing||text
                feature|ipc||option|text
                feature|rest|access|option,address|text
                bundle|ha.jar|ha|ha|NORMAL
                bundle|removed.jar|removed|core|EARLY
                """.replace('|', '\t'));
    }

    @ParameterizedTest
    @CsvSource({"default,passive,'',1", "default,'','',0", "core,passive,'',0", "default,passive,disable ha,0"})
    void passiveJarsAreThoseThatWouldOtherwiseRun(String list, String options, String file, int jars) throws Exception {
        Files.createFile(root.resolve("system/ha.jar"));
        Files.writeString(file(), file);
        assertThat(select(list, options).passiveJars()).hasSize(jars);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            core    | ''      | ''              | core                        | 0
            default | ''      | ''              | access,core,fencing,ha      | 0
            ha,ipc  | ''      | ''              | core,fencing,ha,ipc         | 0
            core    | rest    | ''              | access,core,rest            | 0
            default | rest    | disable fencing | access,console,core,rest    | 0
            default | passive | enable ha       | access,core                 | 1
            core    | ''      | enable ha       | core,fencing,ha             | 0
            core    | ''      | enable rest     | core                        | 1
            core    | rest    | disable access  | access,core,rest            | 1
            ha      | ''      | disable core    | core,fencing,ha             | 1
            """)
    void optionsPrecedeTheFileAndTheFilePrecedesTheList(
            String list, String options, String file, String expected, int warnings) throws Exception {
        Files.writeString(file(), file);
        var selection = select(list, options);
        assertThat(String.join(",", selection.enabled())).isEqualTo(expected);
        assertThat(selection.warnings()).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hay     | ''      | ''                    | --features: unknown feature 'hay'; the features are access, console
            console | ''      | ''                    | start the node with --rest
            ha      | passive | ''                    | --passive leaves ha to other daemons
            core    | ''      | x;ha                  | quorate.features:2: expected 'enable NAME'
            core    | ''      | enable hay            | quorate.features:1: unknown feature 'hay'
            core    | ''      | enable ha;disable ha  | quorate.features:2: ha is listed twice
            """)
    void anErrorNamesItsPlace(String list, String options, String file, String message) throws IOException {
        Files.writeString(file(), file.replace(';', '\n'));
        assertThatThrownBy(() -> select(list, options)).hasMessageContaining(message);
    }

    @Test
    void aRequiredFeatureIsRemovedOnlyWithItsDependents() throws Exception {
        var selection = select("default", "rest");
        var running = selection.enabled();
        assertThatThrownBy(() -> selection.removing(running, List.of("fencing")))
                .hasMessageContaining("required by ha");
        assertThatThrownBy(() -> selection.removing(running, List.of("access")))
                .hasMessageContaining("--rest needs access");
        assertThatThrownBy(() -> selection.removing(running, List.of("core")))
                .hasMessageContaining("cannot be disabled");
        assertThat(selection.removing(running, List.of("fencing", "ha", "console")))
                .containsExactly("access", "core", "rest");
    }

    @Test
    void aChangeKeepsTheCommentsOfAnEditedFile() throws Exception {
        Files.writeString(file(), "\uFEFF# site\r\n\tdisable\tha # later\r\ndisable access");
        var selection = select("default", "");
        assertThat(selection.overrides()).isEqualTo(Map.of("ha", false, "access", false));
        FeatureFile.in(root).write(selection.overridesWith(Set.of("access", "ipc"), true));
        assertThat(file()).hasContent("# site\n\tdisable\tha # later\nenable ipc\n");
    }

    @Test
    void anAddedJarBelongsToTheCoreAndARemovedOneIsOmitted() throws Exception {
        var added = Files.createFile(root.resolve("system/added.jar"));
        Files.createFile(root.resolve("system/ha.jar"));
        assertThat(FeatureIndex.read(root).jarsOf(List.of("core")))
                .extracting(FeatureIndex.Jar::file)
                .containsExactly(added);
    }

    private Path file() {
        return FeatureFile.in(root).path();
    }

    private FeatureSelection select(String list, String options) throws FeatureException {
        return FeatureSelection.read(root, root, FeatureIndex.names(list), FeatureIndex.names(options));
    }
}

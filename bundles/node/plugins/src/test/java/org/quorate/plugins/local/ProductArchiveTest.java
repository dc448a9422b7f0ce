package org.quorate.plugins.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.JarChecks;

class ProductArchiveTest {
    @TempDir
    Path directory;

    private Archive archive() throws IOException {
        return new Archive(directory, "acme", "1").with("a", "1");
    }

    private static void assertRefused(Path file, String reason) {
        assertThatThrownBy(() -> JarChecks.read(file, Optional.empty()))
                .isInstanceOf(PluginException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void readsCommentsVariablesAndMavenVersions() throws Exception {
        var text = """
                \uFEFF// a comment
                {\t'id': 'g:acme:osgifeature:1.2-rc.1', /* another */ 'description': 'two\\nImport-Package: lines',
                  'docURL': 'https://example.com/a', 'variables': {'port': 443}, 'bundles': ['g:a:1'],
                  'extensions': {'x': {'type': 'text', 'text': []}},
                  'configurations': {'acme': {'port:Integer': '${port}', 'text': '${other}'}} }
                // the end""";
        var product = JarChecks.read(
                archive().entry("feature.json", text.replace("\n", "\r\n")).write(), Optional.empty());
        assertThat(product).hasToString("acme 1.2.0.rc_1");
        try (var head = new JarFile(product.head().toFile())) {
            assertThat(head.getManifest().getMainAttributes().getValue("Bundle-Description"))
                    .isEqualTo("two Import-Package: lines");
            assertThat(head.getInputStream(head.getEntry("defaults.json")))
                    .hasContent("{\"acme\":{\"port:Integer\":\"443\",\"text\":\"${other}\"}}");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""                                                               | feature.json:
            []                                                               | must be a JSON object
            {'id': 'g:p:1',                                                  | line
            {'id': 'g:p:1', 'bundles': ['g:a:1']} {}                         | feature.json:
            {'id': 'g:p:1', 'bundles': [], 'bundles': ['g:a:1']}             | Duplicate key
            {'id': 'p', 'bundles': ['g:a:1']}                                | the id 'p' must have the form
            {'id': 'g:..:1', 'bundles': ['g:a:1']}                           | the artifact id is not valid
            {'id': 'g:p:latest', 'bundles': ['g:a:1']}                       | the version latest
            {'id': 'g:p:1'}                                                  | must have 1 to 200
            {'id': 'g:p:1', 'bundle': []}                                    | the key bundle
            {'id': 'g:p:1', 'bundles': ['g:../a:1']}                         | must have the form
            {'id': 'g:p:1', 'bundles': ['g:a:1', 'h:a:1']}                   | two entries
            {'id': 'g:p:1', 'bundles': ['g:a:2']}                            | lacks bundles/a-2.jar
            {'id': 'g:p:1', 'bundles': [{'id': 'g:a:1', 'features': 'ha'}]}  | use org.quorate.features
            {'extensions': {'x': {'kind': 'mandatory'}}}                     | extension x is not supported
            {'id': 'g:p:1', 'bundles': ['g:a:1'], 'configurations': {'p': {'port:Integer': 'x'}}} | port
            {'id': 'g:p:1', 'bundles': ['g:a:1'], 'variables': {'v': null}, 'configurations': {'p': {'k': '${v}'}}} | v has no value
            """)
    void refusesAnInvalidDescriptor(String descriptor, String reason) throws Exception {
        assertRefused(archive().entry("feature.json", descriptor).write(), reason);
    }

    @ParameterizedTest
    @CsvSource({
        "../x,leads outside",
        "/etc/x,leads outside",
        "bundles/../../x,leads outside",
        "a\\..\\x,leads outside",
        "C:x,leads outside",
        "bundles/b-1.jar,is not listed",
        "bundles/a-1.jar,bundles/a-1.jar: the file is truncated"
    })
    void refusesAnInvalidEntry(String path, String reason) throws Exception {
        assertRefused(archive().entry(path, "text").write(), reason);
    }

    @Test
    void refusesABaseDirectory() throws Exception {
        assertRefused(
                new Archive(directory, "acme", "1")
                        .entry("acme/feature.json", "{}")
                        .write(),
                "without a base directory");
    }

    @Test
    void refusesEveryTruncation() throws Exception {
        var file = archive().write();
        var content = Files.readAllBytes(file);
        for (int length = 0; length < content.length; length += 7) {
            assertRefused(Files.write(file, Arrays.copyOf(content, length)), "");
        }
    }

    @Test
    void refusesWhatExceedsALimit() throws Exception {
        assertRefused(archive().entry("feature.json", " ".repeat(2 << 20)).write(), "larger than the limit");
        assertRefused(archive().entry("feature.json", "[".repeat(100_000)).write(), "nested more than");
        var large = archive();
        var zeros = new byte[1 << 20];
        IntStream.rangeClosed(0, 256).forEach(i -> large.entries.put("data/" + i, zeros));
        assertRefused(large.write(), "expands to more than 256 MiB");
    }
}

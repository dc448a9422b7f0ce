package org.quorate.launcher;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundleSettingsTest {
    private static final String METATYPE = """
            <m:MetaData xmlns:m="http://www.osgi.org/xmlns/metatype/v1.2.0">
              <OCD id="c">
                <AD id="timeout.seconds" type="Integer" min="1"/>
                <AD id="watchdog" type="String"/>
                <AD id="verbose" type="Boolean"/>
                <AD id="names" type="String" cardinality="9"/>
              </OCD>
              <Designate %s><Object ocdref="c"/></Designate>
            </m:MetaData>
            """;

    @TempDir
    Path directory;

    private HomeDirectories home() {
        return new HomeDirectories(directory.resolve("home"));
    }

    @BeforeEach
    void install() throws Exception {
        home().create();
        jar("system/org.quorate.ha.jar", "OSGI-INF/metatype/c.xml", METATYPE.formatted("pid='org.quorate.ha'"));
    }

    private void jar(String path, String entry, String content) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        try (var zip = new ZipOutputStream(Files.newOutputStream(directory.resolve(path)))) {
            zip.putNextEntry(new ZipEntry(entry));
            zip.write(content.getBytes(UTF_8));
        }
    }

    /** In the text, single quotes stand for double quotes and {@code #} for a line break. */
    private BundleSettings read(String text) throws Exception {
        Files.writeString(home().settings(), text.replace('\'', '"').replace('#', '\n'));
        return BundleSettings.read(directory, home(), false);
    }

    private List<String> refused(String text) {
        var refusal = catchThrowableOfType(StartException.class, () -> read(text));
        assertThat(refusal.exitCode()).isEqualTo(2);
        return refusal.lines();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {#'org.quorate.ha': { 'timeout.seconds': 90,#}#}       | :2: org.quorate.ha: timeout.seconds: a comma follows the last entry
            {'org.quorate.ha': { 'names': ['a',] }}                | :1: org.quorate.ha: names: a comma follows
            {'org.quorate.ha': {#'verbose': true#'watchdog': ''}}  | :3: invalid JSON after org.quorate.ha: verbose
            {#'org.quorate.ha': { 'verbose': true }#               | :2: org.quorate.ha: verbose: the file ends too early
            {}#{'org.quorate.ha': {}}                              | :2: text follows the closing }
            {#/* 'org.quorate.ha': {} }                            | :2: invalid JSON
            []                                                     | :1: the file must be one JSON object
            {'org.quorate.ha': 5}                                  | :1: org.quorate.ha: must be an object
            /*#*/{'org.quorate.ha': {'timeout.seconds': '30s'}}    | :2: org.quorate.ha: timeout.seconds: found "30s", must be a whole number
            {'org.quorate.ha': {'timeout.seconds': 1.5}}           | :1: org.quorate.ha: timeout.seconds: found 1.5
            {'org.quorate.ha': {'timeout.seconds': 4294967297}}    | :1: org.quorate.ha: timeout.seconds: found 4294967297
            {'org.quorate.ha': {'timeout.seconds': 1e999999999}}   | :1: org.quorate.ha: timeout.seconds:
            {'org.quorate.ha': {'timeout.seconds': [1]}}           | :1: org.quorate.ha: timeout.seconds: found [1]
            {'org.quorate.ha': {'watchdog': true}}                 | :1: org.quorate.ha: watchdog: found true, must be text
            {'org.quorate.ha': {'watchdog': null}}                 | :1: org.quorate.ha: watchdog: found null
            {'org.quorate.ha': {'verbose': 'yes'}}                 | :1: org.quorate.ha: verbose: found "yes", must be true or false
            {'org.quorate.ha': {'other:Integer': 'x'}}             | :1: org.quorate.ha: other:Integer: found "x"
            {'org.quorate.ha': {'watchdog:Path': 'x'}}             | :1: org.quorate.ha: watchdog:Path: unknown type
            {'org.quorate.ha': {'watchdog': '',#'Watchdog': ''}}   | :2: org.quorate.ha: Watchdog: the key is also set in line 1
            {'org.quorate.ha': {'a.password:Long': 'hidden'}}      | :1: org.quorate.ha: a.password:Long: must be a whole number
            {':configurator:resource-version': 2}                  | :1: :configurator:resource-version: must be 1
            """)
    void anErrorNamesFileLineAndKey(String text, String message) {
        assertThat(refused(text)).singleElement().asString().startsWith(home().settings() + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'org.quorate.ha': {'timeout_seconds': 90}}  | :1: org.quorate.ha: timeout_seconds: unknown key, so it has no effect; write timeout.seconds
            {#'org.quorate.HA': {}}                      | :2: org.quorate.HA: no installed bundle has this PID; write org.quorate.ha
            {'watchdog': '/dev/watchdog'}                | :1: watchdog: no installed bundle has this PID
            {'org.quorate.ha': {},#'org.quorate.ha': {}} | :1: org.quorate.ha is ignored, because it is repeated in line 2
            {'org.quorate.ha': {'timeout.seconds': 0}}   | :1: org.quorate.ha: timeout.seconds: found 0, must be a whole number of at least 1
            // nothing                                   | :1: the file is empty
            """)
    void aDoubtfulEntryIsAWarning(String text, String message) throws Exception {
        assertThat(read(text).warnings()).singleElement().asString().startsWith(home().settings() + message);
    }

    @Test
    void aByteOrderMarkCommentsAndTypedKeysAreAccepted() throws Exception {
        var settings = read(
                "\uFEFF// {\r#{ 'org.quorate.ha': { /* ' */ 'timeout.seconds:Integer': '30', 'watchdog': 'a://b/*', // c\r#"
                        + "'names:String[]': ['x'], ':configurator:ranking': 1 }, ':configurator:version': '1' }");
        assertThat(settings.warnings()).isEmpty();
        var copy = Path.of(URI.create(settings.frameworkProperties().getOrDefault("configurator.initial", "")));
        assertThat(Files.readString(copy))
                .contains(
                        ":configurator:symbolic-name",
                        "\"timeout.seconds:Integer\":\"30\",\"watchdog\":\"a://b/*\",\"names:String[]\":[\"x\"]");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
                .isEqualTo("rw-------");
    }

    @Test
    void thePidsOfPluginsAndOfBundlesThatAreNotLoadedAreKnown() throws Exception {
        jar("system/org.quorate.rest.jar", "OSGI-INF/metatype/c.xml", METATYPE.formatted("pid='org.quorate.rest'"));
        jar("home/deploy/a.jar", "OSGI-INF/metatype/c.xml", METATYPE.formatted("factoryPid='pdu'"));
        jar("home/deploy/b.jar", "OSGI-INF/c.xml", "<component name='x' configuration-pid='plain'/>");
        jar("home/state/plugins/c.jar", "META-INF/MANIFEST.MF", "Bundle-SymbolicName: com.example;singleton:=true\n");
        Files.writeString(home().deploy().resolve("damaged.jar"), "x");
        assertThat(
                        read("{'org.quorate.rest': {}, 'pdu~a': {'verbose': true}, 'plain': {'k': 1}, 'com.example.x': {'k': 1}}")
                                .warnings())
                .isEmpty();
        assertThat(refused("{'pdu~a': {'verbose': 3}}")).hasSize(1);
        assertThat(BundleSettings.read(directory, home(), true).warnings()).hasSize(1);
    }

    @Test
    void theBundlesInAProductArchiveAreKnown() throws Exception {
        jar("build/core.jar", "OSGI-INF/metatype/c.xml", METATYPE.formatted("pid='pdu'"));
        jar("home/deploy/pdu.zip", "feature.json", "{}");
        try (var zip = FileSystems.newFileSystem(home().deploy().resolve("pdu.zip"))) {
            Files.copy(
                    directory.resolve("build/core.jar"),
                    Files.createDirectory(zip.getPath("bundles")).resolve("core-1.jar"));
        }
        assertThat(read("{'pdu': {'verbose': true}}").warnings()).isEmpty();
        assertThat(refused("{'pdu': {'verbose': 3}}")).hasSize(1);
    }

    @Test
    void anotherEncodingIsAConfigurationError() throws Exception {
        Files.writeString(home().settings(), "{}", UTF_16);
        var refusal = catchThrowableOfType(StartException.class, () -> BundleSettings.read(directory, home(), false));
        assertThat(refusal.exitCode()).isEqualTo(2);
        assertThat(refusal).hasMessageContaining("not valid UTF-8");
    }

    @Test
    void aFileBeyondALimitIsRefusedInOneLine() {
        Map.of(
                        " ".repeat(1 << 20) + "{}", "larger than the limit of 1048576 bytes",
                        "{\n\"a\":" + "[".repeat(5000), "line 2: objects and arrays are nested more than 32",
                        "{\"a\":" + "9".repeat(5000) + "}", "line 1: a number has more than 100")
                .forEach((text, message) -> assertThat(refused(text))
                        .singleElement()
                        .asString()
                        .startsWith(home().settings() + ": " + message));
    }
}

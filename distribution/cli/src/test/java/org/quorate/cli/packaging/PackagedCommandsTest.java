package org.quorate.cli.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.transfer.TestFiles.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the Debian packages with their paths moved below a test root, and a stub for Java. */
class PackagedCommandsTest {
    @TempDir
    Path root;

    @BeforeEach
    void install() throws IOException {
        copy("../src/bin/quorate", "bin/quorate");
        copy("../packaging/quorate/usr/lib/quorate/lib/packaged.sh", "lib/packaged.sh");
        copy("../packaging/quorate-compat/usr/sbin/corosync-keygen", "bin/corosync-keygen");
        write(root.resolve("lib/java25.sh"), "java=" + root.resolve("bin/java"));
        program("libexec/check-conflicts", "#!/bin/sh\n");
        program("bin/java", """
                #!/bin/sh
                case "$*" in
                    *-Xmx4gb* | --dry-run*-javaagent*) echo "Invalid option" && exit 1 ;;
                    *) echo "started in $QUORATE_HOME: $*" ;;
                esac
                """);
    }

    private void copy(String source, String path) throws IOException {
        program(
                path,
                Files.readString(Path.of(source))
                        .replaceAll("/(?=etc/default/|var/lib/)", Matcher.quoteReplacement(root + "/")));
    }

    private void program(String path, String text) throws IOException {
        Files.setPosixFilePermissions(write(root.resolve(path), text), PosixFilePermissions.fromString("rwx------"));
    }

    private Path defaults(String text) throws IOException {
        return write(root.resolve("etc/default/quorate"), text + "\n");
    }

    private String run(int exitCode, String program, String... arguments) throws Exception {
        var command =
                new ArrayList<>(List.of("sh", root.resolve("bin/" + program).toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin");
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    @ParameterizedTest
    @ValueSource(strings = {"QUORATE_OPTIONS=--metrics 9664", "QUORATE_REST = 8007", "QUORATE_NAME=(n1"})
    void anInvalidLineStopsTheNodeButNotOtherCommands(String line) throws Exception {
        var file = defaults("QUORATE_HOME=" + root.resolve("home") + "\n" + line + "\nQUORATE_MOUNT=");
        assertThat(run(2, "quorate", "node"))
                .contains(file + ":2: ", "NAME=\"VALUE\"")
                .doesNotContain("started");
        assertThat(run(0, "quorate", "doctor"))
                .contains("warning: " + file + ":2: ", "started in " + root.resolve("home"));
    }

    @Test
    void aNodeOfThePreviousReleaseKeepsItsOwnPrograms(@TempDir Path previous) throws Exception {
        program(previous + "/bin/quorate", "#!/bin/sh\necho previous \"$@\"\n");
        write(root.resolve("lib/commands.tsv"), "node restart\tfields\n");
        var java = Files.createDirectories(previous.resolve("runtime/bin")).resolve("java");
        var node = new ProcessBuilder(Files.copy(Path.of("/bin/sh"), java).toString()).start();
        try {
            write(root.resolve("var/lib/quorate/run/quorate.pid"), node.pid() + "\n");
            assertThat(run(0, "quorate", "pveum", "user", "list")).isEqualTo("previous pveum user list\n");
            assertThat(run(2, "quorate", "node", "restart")).contains("still runs the previous release");
            assertThat(run(0, "quorate", "doctor")).startsWith("started");
            write(previous.resolve("lib/commands.tsv"), "");
            assertThat(run(0, "quorate", "pveum", "user", "list")).startsWith("started");
        } finally {
            node.destroy();
        }
    }

    @Test
    void anUnreadableHomeIsNotReplacedByTheDefault() throws Exception {
        defaults("QUORATE_OPTIONS=\"--metrics\nQUORATE_HOME=/srv/node");
        assertThat(run(1, "quorate", "doctor")).contains("give --home").doesNotContain("started");
        assertThat(run(0, "quorate", "doctor", "--home", "node")).contains("started");
    }

    @Test
    void invalidJavaOptionsNameTheVariable() throws Exception {
        var file = defaults("QUORATE_JAVA_OPTS=-Xmx4gb");
        assertThat(run(2, "quorate", "node"))
                .contains("Invalid option", "QUORATE_JAVA_OPTS=\"-Xmx4gb\"", file.toString());
        assertThat(run(0, "quorate", "doctor")).startsWith("started");
    }

    @Test
    void validSettingsReachTheNode() throws Exception {
        var file = defaults("QUORATE_OPTIONS=\"--metrics 9664\"\nQUORATE_JAVA_OPTS=\"-Xmx4g -javaagent:a.jar\"");
        assertThat(run(0, "quorate", "node"))
                .hasLineCount(1)
                .contains("-Dquorate.options.file=" + file, "-Xmx4g -javaagent:a.jar", "node --metrics 9664")
                .doesNotContain("--dry-run");
    }

    @Test
    void keygenReplacesAKeyOnlyWithForce() throws Exception {
        var key = root.resolve("var/lib/quorate/etc/authkey");
        assertThat(run(0, "corosync-keygen", "-l")).contains("256 bytes to " + key);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("r--------");
        assertThat(run(1, "corosync-keygen", "-s", "128"))
                .contains("corosync-keygen: " + key + " already exists; use -f");
        assertThat(key).hasSize(256);
        run(0, "corosync-keygen", "-f", "-s", "128");
        assertThat(key).hasSize(128);
    }

    @Test
    void keygenReadsTheGivenSourceAndKeepsTheKeyAfterAFailure() throws Exception {
        write(root.resolve("source"), "x".repeat(200));
        run(0, "corosync-keygen", "--key-file=keys/a key", "-r", "source", "-s128");
        for (var option : List.of("-msource", "-rmissing", "-s127", "-s4097", "-sx", "-x", "-k", "extra")) {
            assertThat(run(1, "corosync-keygen", "-fk", "keys/a key", option)).contains("corosync-keygen: ");
        }
        assertThat(root.resolve("keys/a key")).hasContent("x".repeat(128));
        assertThat(root.resolve("keys").toFile().list()).containsExactly("a key");
    }
}

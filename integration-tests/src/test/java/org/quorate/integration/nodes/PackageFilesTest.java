package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.node.mode.BundleDirectory;

/** Checks the tar archive, the SBOM and the contents of the Debian packages, without installing anything. */
@Tag("system")
class PackageFilesTest {
    private static final Path TARGET = Path.of("../distribution/target").toAbsolutePath();
    private static final long TIMEOUT_SECONDS = 120;

    @TempDir
    static Path directory;

    private static Path program() {
        return directory.resolve("program");
    }

    @BeforeAll
    static void extract() throws Exception {
        Files.createDirectory(program());
        run("tar", "-C", program().toString(), "--strip-components=1", "-xf", artifact("quorate-*.tar.gz"));
    }

    @Test
    void aNodeRunsOnTheIncludedRuntimeInTheHomeFromTheEnvironment() throws Exception {
        var quorate = program().resolve("bin/quorate").toString();
        var version = run(quorate, "--version").strip();
        assertThat(version).matches("quorate \\d+\\.\\d+\\.\\d+(-SNAPSHOT)?");
        assertThat(run(program().resolve("bin/pvecm").toString(), "--version").strip())
                .isEqualTo(version);

        var node = builder(
                        directory.resolve("node.out"),
                        quorate,
                        "node",
                        "--name",
                        "n1",
                        "--rest",
                        "127.0.0.1:0",
                        "--ssh",
                        "127.0.0.1:0")
                .start();
        try {
            run(quorate, "wait-quorate", "--timeout", "100");
            Await.match(
                    "n1 +" + version.substring("quorate ".length()),
                    () -> run(quorate, "shell", "-c", "status:versions"));
            // A missing Java module would leave a bundle unresolved.
            Await.match("(?i)active +\\S+ +org.quorate.rest\\b", () -> run(quorate, "shell", "-c", "bundle:list"));
            assertThat(run(quorate, "shell", "-c", "bundle:list")).doesNotContainIgnoringCase("installed");
            assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps")))
                    .contains(program().resolve("runtime/lib/server/libjvm.so").toString())
                    .contains(program().resolve("lib/node-rest.aot").toString());
            // With this option, the JVM fails instead of ignoring an unusable client.aot.
            run("env", "JAVA_TOOL_OPTIONS=-XX:AOTMode=on", quorate, "--version");
            assertThat(run(quorate, "export", directory.resolve("export.db").toString()))
                    .startsWith("exported ");
        } finally {
            node.destroy();
            if (!node.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                node.destroyForcibly();
            }
        }
    }

    @Test
    void theSbomListsEveryBundle() throws Exception {
        var sbom = Files.readString(program().resolve("share/quorate.cdx.json"));
        var missing = new ArrayList<String>();
        for (var bundles : BundleDirectory.allIn(program())) {
            try (var jars = Files.newDirectoryStream(bundles)) {
                for (var jar : jars) {
                    var name = jar.getFileName().toString();
                    var purl = "/" + name.replaceFirst("-(\\d+(\\.\\w+)*(-SNAPSHOT)?)(-.*)?\\.jar$", "@$1");
                    if (!sbom.contains(purl)) {
                        missing.add(name);
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void onlyTheCompatPackageHasTheNamesOfCorosyncAndProxmox() throws Exception {
        Requires.programs("dpkg-deb");
        var main = artifact("quorate_*.deb");
        var compat = artifact("quorate-compat_*.deb");
        assertThat(files(main))
                .contains("/usr/bin/quorate", "/usr/share/man/man1/quorate.1.gz")
                .allMatch(file -> file.contains("quorate"));
        assertThat(run("dpkg-deb", "--field", main, "Conflicts")).isBlank();
        assertThat(files(compat))
                .contains(
                        "/usr/bin/pvecm",
                        "/usr/bin/pmxcfs",
                        "/usr/sbin/corosync-cfgtool",
                        "/usr/lib/systemd/system/corosync.service");
        assertThat(run("dpkg-deb", "--field", compat, "Conflicts")).contains("corosync", "pve-cluster");
    }

    /** Returns the paths of all files and links in a package. */
    private static List<String> files(String deb) throws IOException, InterruptedException {
        return run("dpkg-deb", "--contents", deb)
                .lines()
                .filter(line -> !line.startsWith("d"))
                .map(line -> line.split(" +")[5].substring(1))
                .toList();
    }

    private static String artifact(String glob) throws IOException {
        try (var files = Files.newDirectoryStream(TARGET, glob)) {
            assertThat(TARGET).as("the build with -Psystem writes " + glob).isDirectoryContaining("glob:**/" + glob);
            return files.iterator().next().toString();
        }
    }

    /** Returns the output of a command that must succeed. */
    private static String run(String... command) throws IOException, InterruptedException {
        var output = Files.createTempFile(directory, "run", ".out");
        var process = builder(output, command).start();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        var text = Files.readString(output);
        assertThat(process.exitValue()).as("%s: %s", List.of(command), text).isZero();
        return text;
    }

    private static ProcessBuilder builder(Path output, String... command) {
        var builder = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("QUORATE_HOME", directory.resolve("home").toString());
        return builder;
    }
}

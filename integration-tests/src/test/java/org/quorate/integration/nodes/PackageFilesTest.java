package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the tar archive, the SBOM and the contents of the Debian packages, without installing anything. */
@Tag("system")
class PackageFilesTest {
    private static final Path TARGET = Path.of("../distribution/target").toAbsolutePath();
    private static final Path MACHINE_CAS =
            TARGET.resolveSibling("cli/src/test/resources/org/quorate/cli/packaging/two-cas.crt");
    private static final long TIMEOUT_SECONDS = 120;

    @TempDir
    static Path directory;

    private static String listing = "";

    private static Path program() {
        return directory.resolve("program");
    }

    @BeforeAll
    static void extract() throws Exception {
        Files.createDirectory(program());
        listing = run("tar", "-C", program().toString(), "--strip-components=1", "-xvvf", artifact("quorate-*.tar.gz"));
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
            assertThat(run(jdk("jcmd"), Long.toString(node.pid()), "VM.system_properties"))
                    .contains("javax.net.ssl.trustStore=/proc/self/fd/9");
            var trusted = KeyStore.getInstance(new File("/proc/" + node.pid() + "/fd/9"), "changeit".toCharArray());
            assertThat(trusted.size()).as("the certificates in " + MACHINE_CAS).isEqualTo(2);
            // With this option, the JVM fails instead of ignoring an unusable client.aot.
            run("env", "JAVA_TOOL_OPTIONS=-XX:AOTMode=on", quorate, "--version");
            assertThat(run(quorate, "export", directory.resolve("export.db").toString()))
                    .startsWith("exported ");
        } finally {
            stop(node);
        }
    }

    @Test
    void theClientRunsOnAProcessorWithoutAvx() throws Exception {
        var quorate = program().resolve("bin/quorate").toString();
        assertThat(run("env", onOldProcessor(), "JAVA_TOOL_OPTIONS=-XX:AOTMode=on", quorate, "--version"))
                .containsPattern("(?m)^quorate \\d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "node --help", "node --rest 0 --help"})
    void noCacheHoldsMachineCode(String arguments) throws Exception {
        // These options follow those of bin/quorate, which turns this log off.
        var options = "_JAVA_OPTIONS=-XX:AOTMode=on -Xlog:aot+codecache+init";
        assertThat(run("env", options, "sh", "-c", "$0 " + arguments, program() + "/bin/quorate"))
                .contains("AOT Code Cache is empty");
    }

    @Test
    void aNodeRunsOnAProcessorWithoutAvx() throws Exception {
        var quorate = program().resolve("bin/quorate").toString();
        var home = directory.resolve("old-processor").toString();
        var output = directory.resolve("old-processor.out");
        var command = List.of(quorate, "node", "--home", home, "--name", "n1", "--rest", "127.0.0.1:0");
        var start = new ArrayList<>(List.of("env", onOldProcessor(), "QUORATE_JAVA_OPTS=-XX:AOTMode=on"));
        start.addAll(command);
        var node = builder(output, start.toArray(String[]::new)).start();
        try {
            var port = new Program(Path.of(quorate));
            Await.within(Duration.ofMinutes(20), "the node serves its API", () -> {
                assertThat(node.isAlive()).as(Files.readString(output)).isTrue();
                return port.run("shell", "--home", home, "-c", "rest:port")
                        .output()
                        .matches("[1-9]\\d+\\s*");
            });
            run(quorate, "wait-quorate", "--home", home, "--timeout", "100");
            run(quorate, "export", "--home", home, home + ".db");
            assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps")))
                    .contains("qemu-x86_64", "lib/node-rest.aot");
        } finally {
            stop(node);
        }
    }

    /** Returns the variable with which {@code bin/quorate} runs Java on an emulated processor of 2010. */
    private static String onOldProcessor() throws IOException {
        Requires.programs("qemu-x86_64");
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "the package is for another architecture");
        var wrapper = Files.writeString(Path.of(jdk("westmere")), """
                #!/bin/sh
                exec qemu-x86_64 -cpu Westmere "${0%/*}/java" -XX:+SuppressFatalErrorMessage -XX:-CreateCoredumpOnCrash "$@"
                """);
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
        return "QUORATE_PROCESS_NAME=westmere";
    }

    private static String jdk(String tool) {
        return program().resolve("runtime/bin").resolve(tool).toString();
    }

    private static void stop(Process node) throws InterruptedException {
        node.destroy();
        if (!node.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            node.destroyForcibly();
        }
    }

    /** The Debian packages have the same files. */
    @Test
    void nothingNamesTheBuildMachineOrHoldsItsCertificates() throws Exception {
        assertThat(program().resolve("runtime/lib/security/cacerts")).doesNotExist();
        assertThat(listing.lines()).allMatch(line -> line.contains(" 0/0 "));

        var unpacked = Files.createDirectory(directory.resolve("jars"));
        try (var files = Files.walk(program())) {
            for (var jar : files.filter(file -> file.getFileName().toString().matches("org\\.quorate.*\\.jar"))
                    .toList()) {
                try (var zip = new ZipInputStream(Files.newInputStream(jar));
                        var content = Files.newOutputStream(unpacked.resolve(jar.getFileName()))) {
                    while (zip.getNextEntry() != null) {
                        zip.transferTo(content);
                    }
                }
            }
        }
        var traces = List.of(
                TARGET.normalize().resolve("../..").normalize() + "/distribution/",
                TARGET.normalize().resolve("../..").normalize() + "/bundles/",
                "/packaging/stage/",
                System.getProperty("java.home") + "/",
                System.getProperty("user.home") + "/.m2",
                System.getProperty("user.home") + "/.npm",
                System.getProperty("java.io.tmpdir") + "/tmp.", // the homes of the training nodes
                System.getProperty("os.version"));
        var list = Files.write(directory.resolve("traces"), traces);
        var found = new Program(Path.of("grep"))
                .run("-raoFf", list.toString(), "--exclude=*.md", program().toString(), unpacked.toString());
        assertThat(found.output()).isEmpty();
        assertThat(found.exitCode()).as("grep found nothing").isOne();
    }

    @Test
    void theManualIsCompleteAndItsLinksResolve() throws Exception {
        var manual = program().resolve("share/manual");
        var docs = Path.of("../docs");
        try (var files = Files.walk(docs)) {
            assertThat(files.filter(file -> file.toString().matches(".*\\.(md|png)")))
                    .allSatisfy(file ->
                            assertThat(manual.resolve(docs.relativize(file))).isNotEmptyFile());
        }
        var link = Pattern.compile("]\\((?!https?:)([^)#\\s]+)[^)]*\\)");
        var targets = new ArrayList<Path>();
        try (var files = Files.walk(manual)) {
            for (var page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                link.matcher(Files.readString(page))
                        .results()
                        .forEach(match ->
                                targets.add(page.resolveSibling(match.group(1)).normalize()));
            }
        }
        assertThat(targets)
                .contains(manual.resolve("install.md"), manual.resolve("CHANGELOG.md"))
                .allSatisfy(target -> assertThat(target).exists().startsWith(manual));
    }

    @Test
    void theSbomListsEveryBundle() throws Exception {
        var sbom = Files.readString(program().resolve("share/quorate.cdx.json"));
        var missing = new ArrayList<String>();
        try (var jars = Files.newDirectoryStream(program().resolve("system"))) {
            for (var jar : jars) {
                var name = jar.getFileName().toString();
                var purl = "/" + name.replaceFirst("-(\\d+(\\.\\w+)*(-SNAPSHOT)?)(-.*)?\\.jar$", "@$1");
                if (!sbom.contains(purl)) {
                    missing.add(name);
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
        var contents = run("dpkg-deb", "--contents", main);
        assertThat(contents).contains(" ./var/lib/vz/\n", "/security/cacerts -> /var/cache/quorate/cacerts\n");
        assertThat(files(contents))
                .contains("/usr/bin/quorate", "/usr/share/man/man1/quorate.1.gz")
                .contains("/usr/share/doc/quorate/manual/README.md", "/usr/share/doc/quorate/manual/install.md")
                .allMatch(file -> file.contains("quorate"));
        assertThat(run("dpkg-deb", "--field", main, "Conflicts")).isBlank();
        assertThat(files(run("dpkg-deb", "--contents", compat)))
                .contains(
                        "/usr/bin/pvecm",
                        "/usr/bin/pmxcfs",
                        "/usr/sbin/corosync-cfgtool",
                        "/usr/lib/systemd/system/corosync.service");
        assertThat(run("dpkg-deb", "--field", compat, "Conflicts")).contains("corosync", "pve-cluster");
    }

    /** Returns the paths of all files and links in the listing of a package. */
    private static List<String> files(String contents) {
        return contents.lines()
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
        builder.environment().put("SSL_CERT_FILE", MACHINE_CAS.toString());
        return builder;
    }
}

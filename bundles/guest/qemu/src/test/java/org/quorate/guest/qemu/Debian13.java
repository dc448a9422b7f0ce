package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs programs of the reference site's root file system, such as QEMU 10, on the files in this machine's {@code /tmp}. */
record Debian13(String root) {
    static final Path SCRIPTS = Path.of("../../../integration-tests/src/test/containers");

    /** Builds the root on first use. */
    static Debian13 forFilesIn(Path directory) throws IOException, InterruptedException {
        assumeTrue(
                System.getProperty("user.name").equals("root") && directory.startsWith("/tmp"),
                "root, and temporary files in /tmp");
        return new Debian13(output(List.of(SCRIPTS.resolve("root").toString()))
                .lines()
                .toList()
                .getLast());
    }

    List<String> command(String... command) {
        var words = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "sh",
                "-ec",
                "for d in tmp dev proc; do mount --rbind /$d \"$0/$d\"; done; exec chroot \"$0\" \"$@\"",
                root));
        words.addAll(List.of(command));
        return words;
    }

    /** Runs a main class with a directory as its argument, in a JVM that finds this system's QEMU on its {@code PATH}. */
    void runWithQemu(Class<?> main, Path directory) throws IOException, InterruptedException {
        var bin = Files.createDirectory(directory.resolve("bin"));
        var quoted = command("qemu-system-x86_64").stream().collect(Collectors.joining("' '", "'", "'"));
        var wrapper = Files.writeString(
                bin.resolve("qemu-system-x86_64"), "#!/bin/sh\nPATH=/usr/sbin:/usr/bin exec " + quoted + " \"$@\"\n");
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
        output(List.of(
                "env",
                "PATH=" + bin + ":" + System.getenv("PATH"),
                System.getProperty("java.home") + "/bin/java",
                "-ea",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                directory.toString()));
    }

    /** Returns the output of a command that must succeed. */
    static String output(List<String> command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}

package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.support.ProgramCall;
import org.quorate.support.Programs;

/** Runs a program of this machine without a shell, and without the node's environment, descriptors or working directory. */
record Program(String name, String debianPackage) {
    static final Program QEMU = new Program("qemu-system-x86_64", "qemu-system-x86");
    static final Program QEMU_ARM = new Program("qemu-system-aarch64", "qemu-system-arm");
    static final Program QEMU_IMG = new Program("qemu-img", "qemu-utils");
    static final Program IP = new Program("ip", "iproute2");
    static final Program BRIDGE = new Program("bridge", "iproute2");

    static Program emulator(VmConfig config) {
        return config.arm() ? QEMU_ARM : QEMU;
    }

    Optional<Path> locate() {
        return Programs.find(
                name, Programs.directories(System.getenv().getOrDefault("PATH", "") + ":" + Programs.PATH));
    }

    String missing() {
        return name + " is not installed; install the package " + debianPackage;
    }

    ProgramCall prepare(List<String> arguments) throws IOException {
        var command = new ArrayList<>(arguments);
        command.addFirst(locate().orElseThrow(() -> new IOException(missing())).toString());
        var zone = System.getenv("TZ");
        return Programs.command(command)
                .named(name)
                .inRootDirectory()
                .environment(zone == null ? Map.of() : Map.of("TZ", zone))
                .mergeErrors();
    }

    /**
     * Runs the program and returns its output.
     *
     * @throws IOException with the output, if the program fails or times out
     */
    String run(List<String> arguments, Duration timeout) throws IOException, InterruptedException {
        var result = prepare(arguments).asWorkload().run(timeout);
        return checked(result.status(), result.output());
    }

    /** As {@link #run(List, Duration)}, for a program that leaves a process of a VM behind. */
    String runDaemon(String scope, List<String> arguments, Duration timeout) throws IOException, InterruptedException {
        // The VM may still write to its output when a pipe would already be closed.
        var output = Files.createTempFile("quorate-qemu", ".out");
        try {
            var result = prepare(arguments)
                    .output(Redirect.to(output.toFile()))
                    .inScope(scope, "machine.slice")
                    .run(timeout);
            return checked(result.status(), new String(Files.readAllBytes(output), UTF_8));
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private String checked(int status, String output) throws IOException {
        var text = output.strip();
        if (status != 0) {
            throw new IOException(
                    name + " exited with code " + status + (text.isEmpty() ? "" : ": " + text.replace("\n", "; ")));
        }
        return text;
    }
}

package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.support.Workloads;

/** Runs a program of this machine without a shell, and without the node's environment, descriptors or working directory. */
record Program(String name, String debianPackage) {
    static final Program QEMU = new Program("qemu-system-x86_64", "qemu-system-x86");
    static final Program QEMU_IMG = new Program("qemu-img", "qemu-utils");
    static final Program IP = new Program("ip", "iproute2");
    static final Program BRIDGE = new Program("bridge", "iproute2");

    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    Optional<Path> locate() {
        return Stream.of((System.getenv().getOrDefault("PATH", "") + ":" + SYSTEM_PATH).split(":", -1))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    String missing() {
        return name + " is not installed; install the package " + debianPackage;
    }

    ProcessBuilder builder(List<String> arguments) throws IOException {
        var command = new ArrayList<>(arguments);
        command.addFirst(locate().orElseThrow(() -> new IOException(missing())).toString());
        var builder = new ProcessBuilder(command)
                .directory(new File("/"))
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", SYSTEM_PATH);
        Optional.ofNullable(System.getenv("TZ"))
                .ifPresent(zone -> builder.environment().put("TZ", zone));
        return builder;
    }

    /**
     * Runs the program and returns its output.
     *
     * @throws IOException with the output, if the program fails or times out
     */
    String run(List<String> arguments, Duration timeout) throws IOException, InterruptedException {
        return run(arguments, timeout, Workloads::start);
    }

    /** As {@link #run(List, Duration)}, for a program that leaves the process of a VM behind. */
    String runMachine(long id, List<String> arguments, Duration timeout) throws IOException, InterruptedException {
        return run(arguments, timeout, builder -> Workloads.startInScope(builder, "vm-" + id, "machine.slice"));
    }

    private interface Starter {
        Process start(ProcessBuilder builder) throws IOException;
    }

    private String run(List<String> arguments, Duration timeout, Starter starter)
            throws IOException, InterruptedException {
        // A pipe would stay open in a daemon, and a read from it has no timeout.
        var output = Files.createTempFile("quorate-qemu", ".out");
        try {
            var process = starter.start(builder(arguments).redirectOutput(output.toFile()));
            try {
                if (!process.waitFor(timeout)) {
                    throw new IOException(name + " did not finish within " + timeout.toSeconds() + " s");
                }
            } finally {
                if (process.isAlive()) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly();
                }
            }
            var text = new String(Files.readAllBytes(output), UTF_8).strip();
            if (process.exitValue() != 0) {
                throw new IOException(name + " exited with code " + process.exitValue()
                        + (text.isEmpty() ? "" : ": " + text.replace("\n", "; ")));
            }
            return text;
        } finally {
            Files.deleteIfExists(output);
        }
    }
}

package org.quorate.tools.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and stops a demo's guests, which outlive their nodes. */
final class DemoGuests {
    private DemoGuests() {}

    /** Returns the directory of a VM's sockets and pid file. */
    static Path directory(DemoNode node, long id) {
        return node.home().resolve("run/qemu/" + id);
    }

    /** Ends a node's guests at once, as the end of a machine would, and returns any problems. */
    static List<String> stop(DemoNode node) throws InterruptedException {
        processes(node).forEach(ProcessHandle::destroy);
        var containers = node.home().resolve("run/lxc");
        if (!Files.isDirectory(containers)) {
            return List.of();
        }
        try (var entries = Files.newDirectoryStream(containers, "[0-9]*")) {
            for (var container : entries) {
                new ProcessBuilder(
                                "lxc-stop",
                                "--kill",
                                "--lxcpath=" + containers.toRealPath(),
                                "--name=" + container.getFileName())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
            }
            return List.of();
        } catch (IOException e) {
            return List.of("cannot stop the containers in " + containers + ": " + e.getMessage());
        }
    }

    static List<ProcessHandle> processes(DemoNode node) {
        try (Stream<Path> machines = Files.list(node.home().resolve("run/qemu"))) {
            return machines.flatMap(machine -> process(machine).stream()).toList();
        } catch (IOException _) {
            return List.of(); // The node has never started a VM.
        }
    }

    /** Returns the process of a VM's directory. A reused process ID is ignored. */
    static Optional<ProcessHandle> process(Path machine) {
        try {
            var pidFile = machine.resolve("pid");
            long pid = Long.parseLong(Files.readString(pidFile).strip());
            boolean ours =
                    Files.readString(Path.of("/proc/" + pid + "/cmdline")).contains(pidFile.toString());
            return ours ? ProcessHandle.of(pid) : Optional.empty();
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }
}

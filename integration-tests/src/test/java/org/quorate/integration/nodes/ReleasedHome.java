package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import org.quorate.integration.corosync.Command;

/** An unpacked archive of {@code cnf/release/write-home}, and the current build's node on its home. */
final class ReleasedHome implements AutoCloseable {
    static final String ADDRESS = "127.91.90.1";
    static final Program PROGRAM = Program.ofDistribution();

    /** Contains the top-level entries of the archive, and is the node's working directory. */
    final Path directory;

    final Path home;
    private final List<Process> nodes = new ArrayList<>();

    ReleasedHome(String release, Path directory) throws IOException {
        this.directory = directory;
        this.home = directory.resolve("home");
        Command.of("tar", "-xf", "src/test/homes/" + release + ".tar.gz", "-C", directory.toString())
                .output();
        replace("etc/quorate.json", "@HOME@", home.toString());
    }

    /** Replaces a placeholder in a file of the home. */
    void replace(String file, String placeholder, String value) throws IOException {
        var text = Files.readString(home.resolve(file));
        assertThat(text).contains(placeholder);
        Files.writeString(home.resolve(file), text.replace(placeholder, value));
    }

    /** Returns the path of something that the release showed. */
    Path expectedFile(String name) {
        return directory.resolve("expected").resolve(name);
    }

    /** Returns a text that the release showed. */
    String expected(String name) throws IOException {
        return Files.readString(expectedFile(name)).strip();
    }

    /** Starts the node, and returns when it accepts writes. */
    void start() throws IOException {
        launch("output", "--home", home.toString(), "--name", "n1", "--rest", ADDRESS + ":0", "--ssh", ADDRESS + ":0");
        Await.until(
                "the node accepts a write", () -> shell("tree:put upgraded yes").isEmpty());
    }

    /** Starts n2 with the configuration of n1 and no data, as after a new installation. Returns at once. */
    void startSecondNode() throws IOException {
        var second = directory.resolve("n2");
        var etc = Files.createDirectories(second.resolve("etc"));
        for (var file : List.of("corosync.conf", "authkey")) {
            Files.copy(home.resolve("etc").resolve(file), etc.resolve(file));
        }
        var settings = Files.readString(home.resolve("etc/quorate.json"));
        Files.writeString(etc.resolve("quorate.json"), settings.replace(home.toString(), second.toString()));
        launch("output-n2", "--home", second.toString(), "--name", "n2");
    }

    private void launch(String output, String... options) throws IOException {
        var arguments = new ArrayList<>(
                List.of("-C", directory.toString(), PROGRAM.path().toString(), "node"));
        arguments.addAll(List.of(options));
        nodes.add(new Program(Path.of("env")).start(directory.resolve(output), arguments.toArray(String[]::new)));
    }

    /** Runs a command in the node's shell, and returns its output and errors. */
    Program.Result tryShell(String command) throws IOException, InterruptedException {
        return PROGRAM.run("shell", "--home", home.toString(), "-c", command);
    }

    /** Returns the output of a shell command that must succeed. */
    String shell(String command) throws IOException, InterruptedException {
        var result = tryShell(command);
        if (result.exitCode() != 0) {
            throw new IOException(command + ": " + result + Files.readString(directory.resolve("output")));
        }
        return result.output();
    }

    /** Returns an anonymous client. It trusts the archived certificate of the node itself, which therefore cannot expire. */
    ApiClient api() throws IOException, InterruptedException, GeneralSecurityException {
        Await.match("\\d", () -> shell("rest:port"));
        var api = new ApiClient(ADDRESS + ":" + shell("rest:port").strip(), expected("files/nodes/n1/pve-ssl.pem"));
        Await.until(
                "the API responds", () -> api.call("GET", "cluster/status", "").statusCode() == 401);
        return api;
    }

    /** Exports the cluster file system of a home, and returns one line for each released file that is missing or different. */
    List<String> differences(Path source, List<String> ignored) throws IOException, InterruptedException {
        var exported = Files.createTempDirectory(directory, "export").resolve("files");
        var result = PROGRAM.run("export", "--home", source.toString(), exported.toString());
        assertThat(result.exitCode()).as(result.toString()).isZero();
        var arguments = new ArrayList<>(List.of("env", "LC_ALL=C", "diff", "-rq"));
        ignored.forEach(pattern -> arguments.add("--exclude=" + pattern));
        arguments.addAll(List.of(expectedFile("files").toString(), exported.toString()));
        return new Command(arguments)
                .run()
                .output()
                .lines()
                .filter(line -> !line.startsWith("Only in " + exported))
                .toList();
    }

    long storedRing() throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(home.resolve("state/ringid_1")))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong();
    }

    /** Stops the nodes, and the VMs that outlive them. */
    @Override
    public void close() throws IOException {
        nodes.forEach(Process::destroy);
        nodes.forEach(node -> node.onExit().join());
        stopMachines(home.resolve("run/qemu"));
        stopMachines(directory.resolve("n2/run/qemu"));
    }

    private static void stopMachines(Path machines) throws IOException {
        if (Files.isDirectory(machines)) {
            try (var files = Files.find(machines, 2, (file, _) -> file.endsWith("pid"))) {
                for (var file : files.toList()) {
                    ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                            .filter(qemu -> qemu.info().commandLine().orElse("").contains(machines.toString()))
                            .ifPresent(ProcessHandle::destroyForcibly);
                }
            }
        }
    }
}

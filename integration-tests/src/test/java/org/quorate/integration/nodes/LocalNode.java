package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A process of a node without its cluster, whose tree is mounted. */
final class LocalNode implements AutoCloseable {
    private static final Program PROGRAM = Program.ofDistribution();

    private final Path folder;
    private final Process process;

    private LocalNode(Path folder, Process process) {
        this.folder = folder;
        this.process = process;
    }

    /** Starts it below a folder of the test; returns when it is mounted and takes changes. */
    static LocalNode start(Path folder, String name) throws IOException {
        Requires.mount();
        var node = new LocalNode(
                folder,
                PROGRAM.start(
                        folder.resolve("output"),
                        "node",
                        "--local",
                        "--home",
                        folder.resolve("home").toString(),
                        "--name",
                        name,
                        "--mount",
                        folder.resolve("pve").toString()));
        Await.until("it is mounted and synced", () -> {
            var state = node.shell("node:state");
            return state.contains("mounted=yes") && state.contains("tree=synced") && state.contains("quorate=yes");
        });
        return node;
    }

    Path home() {
        return folder.resolve("home");
    }

    Path mount() {
        return folder.resolve("pve");
    }

    String shell(String command) throws IOException, InterruptedException {
        return ShellCalls.run(home(), command).output();
    }

    /** What a script printed, and how it ended. */
    record Ran(int status, String output) {}

    /** Runs a script in the mount. */
    Ran run(String script) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("sh", "-c", script)
                .directory(mount().toFile())
                .redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null"); // no hooks or signing keys of the user
        builder.environment().put("GIT_CONFIG_NOSYSTEM", "1");
        var running = builder.start();
        running.getOutputStream().close();
        var output = new String(running.getInputStream().readAllBytes(), UTF_8);
        return new Ran(running.waitFor(), output.strip());
    }

    /** Output of a script that must succeed. */
    String sh(String script) throws IOException, InterruptedException {
        var ran = run(script);
        assertThat(ran.status()).as("%s: %s", script, ran.output()).isZero();
        return ran.output();
    }

    /** What it said on its terminal; nothing, if all was well. */
    String output() throws IOException {
        return Files.readString(folder.resolve("output"));
    }

    /** Sends SIGKILL and waits for the exit. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}

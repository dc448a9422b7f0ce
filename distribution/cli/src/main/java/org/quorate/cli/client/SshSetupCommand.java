package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pvecm sshsetup}. */
@Command(
        header = "Set up SSH for root between the nodes.",
        description =
                "Lists the changes and asks before it applies them: creates and publishes keys, links authorized_keys to the cluster file system, configures the client, and permits root to log in with a password. Run it as root on each node, after the node has joined.")
final class SshSetupCommand implements Callable<Integer> {
    private static final String COMMAND = "pvecm sshsetup";
    private static final Path SYSTEM = Path.of("/etc/ssh");

    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Option(names = "--dry-run", description = "Only list the changes.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Apply the changes without asking.")
    private boolean yes;

    @Option(names = "--no-password-login", description = "Do not change the configuration of sshd.")
    private boolean keysOnly;

    @Override
    public Integer call() throws StartException {
        if (!"root".equals(System.getProperty("user.name"))) {
            throw failure("it changes the SSH configuration of root; run it as root");
        }
        var home = common.home();
        var user = Path.of(System.getProperty("user.home"), ".ssh");
        var setup = new SshSetup(user, SYSTEM, writableMount(home), new Programs(home, user));
        List<SshSetup.Step> steps;
        try {
            steps = setup.plan(!keysOnly);
            if (!steps.isEmpty() && !isAccepted(steps)) {
                report("Nothing was changed.", steps, false);
                return dryRun ? 0 : StartException.ENVIRONMENT;
            }
        } catch (IOException e) {
            throw failure(describe(e) + "; nothing was changed");
        }
        for (var step : steps) {
            try {
                step.action().run();
            } catch (IOException e) {
                throw failure(describe(e) + "; fix this, then run the command again to apply the remaining changes");
            }
        }
        report(
                steps.isEmpty()
                        ? "SSH is already set up on this node."
                        : "SSH is set up on this node. Run this command on the other nodes too.",
                steps,
                true);
        return 0;
    }

    private boolean isAccepted(List<SshSetup.Step> steps) throws IOException {
        var out = common.json() ? System.err : System.out;
        out.println("Changes on this node:");
        steps.forEach(step -> out.println("  - " + step.description()));
        return !dryRun && (yes || new TerminalPrompts().confirm("Apply these changes?"));
    }

    private void report(String text, List<SshSetup.Step> steps, boolean applied) {
        var changes = steps.stream().map(SshSetup.Step::description).toList();
        new Outcome(text, Map.of("changes", changes, "applied", applied)).print(common.json());
    }

    private static Path writableMount(Path home) throws StartException {
        var state = CommandClient.ask(home, "node:state").output().lines().toList();
        if (!state.contains("mounted=yes")) {
            throw failure("sshd reads the keys from the mount, but this node has none; start it with --mount");
        }
        if (!state.contains("quorate=yes")) {
            throw failure("this node is not quorate; see 'pvecm explain'");
        }
        return state.stream()
                .filter(line -> line.startsWith("mount="))
                .map(line -> Path.of(line.substring("mount=".length())))
                .findFirst()
                .orElseThrow();
    }

    private static String describe(IOException e) {
        return e instanceof FileSystemException file
                ? file.getFile() + ": " + IoErrors.describe(e)
                : String.valueOf(e.getMessage());
    }

    private static StartException failure(String message) {
        return StartException.environment(COMMAND + ": " + message);
    }

    private record Programs(Path home, Path user) implements SshSetup.Machine {
        @Override
        public void generateKey(Path file) throws IOException {
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", file.toString());
        }

        @Override
        public void publishKeys() throws IOException, StartException {
            if (SshKeysProgram.publish(home, "pvecm:sshkeys", user, SYSTEM, OutputStream.nullOutputStream()) != 0) {
                throw new IOException("the keys were not published");
            }
        }

        /** The unit is {@code ssh} on Debian, and {@code sshd} elsewhere. */
        @Override
        public void reloadServer() throws IOException {
            if (Files.isDirectory(Path.of("/run/systemd/system"))) {
                var unit = Files.exists(Path.of("/lib/systemd/system/ssh.service")) ? "ssh" : "sshd";
                run("systemctl", "try-reload-or-restart", unit);
            } else {
                System.err.println(COMMAND + ": warning: systemd is not running; reload sshd yourself");
            }
        }

        private static void run(String... command) throws IOException {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException("'" + String.join(" ", command) + "' failed: " + output.strip());
            }
        }
    }
}

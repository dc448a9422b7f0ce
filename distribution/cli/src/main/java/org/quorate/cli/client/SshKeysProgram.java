package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pvecm sshkeys}. */
@Command(
        header = "Publish the public SSH keys of this machine and user in the cluster.",
        description = "Private keys are not read.")
final class SshKeysProgram implements Callable<Integer> {
    private static final String COMMAND = "pvecm sshkeys";

    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Option(
            names = "--user-keys",
            paramLabel = "DIR",
            description = "Directory with the user's public keys. Default: ~/.ssh.")
    private Path users = Path.of(Objects.requireNonNullElse(System.getenv("HOME"), "/root"), ".ssh");

    @Option(
            names = "--host-keys",
            paramLabel = "DIR",
            description = "Directory with the public host keys. Default: /etc/ssh.")
    private Path hosts = Path.of("/etc/ssh");

    @Override
    public Integer call() throws StartException {
        var command = common.json() ? CommandClient.json("pvecm:sshkeys") : "pvecm:sshkeys";
        return publish(common.home(), command, users, hosts, new FileOutputStream(FileDescriptor.out));
    }

    /** Passes the public keys of both directories to a shell command of the node, and returns its exit code. */
    static int publish(Path home, String command, Path users, Path hosts, OutputStream output) throws StartException {
        var lines = new ArrayList<String>();
        keys(users, "id_*.pub", "create one with 'ssh-keygen -t ed25519'").forEach(key -> lines.add("user " + key));
        keys(hosts, "ssh_host_*_key.pub", "install an SSH server, which creates them")
                .forEach(key -> lines.add("host " + key));
        return CommandClient.run(
                home,
                command,
                new ByteArrayInputStream((String.join("\n", lines) + "\n").getBytes(UTF_8)),
                output,
                new FileOutputStream(FileDescriptor.err));
    }

    private static String key(Path file) throws StartException {
        try {
            return LimitedInput.text(file).strip();
        } catch (IOException e) {
            throw StartException.environment(
                    COMMAND + ": " + file + ": " + IoErrors.describe(e) + "; it must be a public SSH key");
        }
    }

    /** Reads the key in each matching file. */
    private static List<String> keys(Path directory, String names, String remedy) throws StartException {
        var keys = new ArrayList<String>();
        try (var files = Files.newDirectoryStream(directory, names)) {
            for (var file : files) {
                keys.add(key(file));
            }
        } catch (IOException e) {
            throw StartException.environment(COMMAND + ": " + directory + ": " + IoErrors.describe(e) + "; " + remedy);
        }
        if (keys.isEmpty()) {
            throw StartException.environment(COMMAND + ": " + directory + " has no " + names + "; " + remedy);
        }
        return keys.stream().sorted().toList();
    }
}

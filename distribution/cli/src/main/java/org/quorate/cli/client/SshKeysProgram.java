package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/** {@code pvecm sshkeys}: gives the public keys of this machine and of its user to the cluster. Private keys are not touched. */
final class SshKeysProgram {
    private static final String COMMAND = "pvecm sshkeys";
    private static final String USER_KEYS = "--user-keys";
    private static final String HOST_KEYS = "--host-keys";
    private static final String OF_HOSTS = "/etc/ssh";

    private SshKeysProgram() {}

    static int run(List<String> words) throws StartException {
        var arguments = Arguments.parse(COMMAND, words, Set.of("--home", USER_KEYS, HOST_KEYS), Set.of(Outcome.JSON));
        if (arguments.rest().size() > 1) {
            throw StartException.usage(
                    COMMAND + ": unexpected " + arguments.rest().get(1));
        }
        var users = arguments
                .path(USER_KEYS)
                .orElseGet(() -> Path.of(Objects.requireNonNullElse(System.getenv("HOME"), "/root"), ".ssh"));
        var hosts = arguments.path(HOST_KEYS).orElse(Path.of(OF_HOSTS));
        var lines = new ArrayList<String>();
        keys(users, "id_*.pub", "make one with 'ssh-keygen -t ed25519'").forEach(key -> lines.add("user " + key));
        keys(hosts, "ssh_host_*_key.pub", "an SSH server makes them when it is installed")
                .forEach(key -> lines.add("host " + key));
        return CommandClient.run(
                NodeSocket.home("pvecm", arguments.value("--home")),
                arguments.has(Outcome.JSON) ? CommandClient.json("pvecm:sshkeys") : "pvecm:sshkeys",
                new ByteArrayInputStream((String.join("\n", lines) + "\n").getBytes(UTF_8)),
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err));
    }

    private static String key(Path file) throws StartException {
        try {
            return LimitedInput.text(file).strip();
        } catch (IOException e) {
            throw StartException.environment(
                    COMMAND + ": " + file + ": " + Reason.of(e) + "; it must be a public SSH key");
        }
    }

    /** One line of each file. */
    private static List<String> keys(Path folder, String names, String remedy) throws StartException {
        var keys = new ArrayList<String>();
        try (var files = Files.newDirectoryStream(folder, names)) {
            for (var file : files) {
                keys.add(key(file));
            }
        } catch (IOException e) {
            throw StartException.environment(COMMAND + ": " + folder + ": " + Reason.of(e) + "; " + remedy);
        }
        if (keys.isEmpty()) {
            throw StartException.environment(COMMAND + ": " + folder + " has no " + names + "; " + remedy);
        }
        return keys.stream().sorted().toList();
    }
}

package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.quorate.launcher.StartException;
import org.quorate.support.DurableFiles;

/**
 * Plans the changes that let root log in from each node to every other. A plan contains only what is missing, so an interrupted setup can
 * be repeated.
 *
 * @param user the directory {@code .ssh} of root
 * @param system the configuration directory of OpenSSH
 * @param mount the mount of the cluster file system
 */
record SshSetup(Path user, Path system, Path mount, Machine machine) {
    private static final String MARKER = "# Added by 'pvecm sshsetup'";
    private static final String CLIENT = """
            %s
            Host *
                Ciphers ^aes128-gcm@openssh.com,aes256-gcm@openssh.com,aes128-ctr,aes256-ctr
                UserKnownHostsFile ~/.ssh/known_hosts ~/.ssh/known_hosts2 "%s/nodes/%%k/ssh_known_hosts"
            """;
    private static final String ROOT_LOGIN = "PermitRootLogin yes";
    private static final Pattern INCLUDE = Pattern.compile("(?im)^\\s*Include\\s.*sshd_config\\.d/\\*");

    /** The operations that need other programs or the node. */
    interface Machine {
        void generateKey(Path file) throws IOException, StartException;

        void publishKeys() throws IOException, StartException;

        void reloadServer() throws IOException, StartException;
    }

    interface Action {
        void run() throws IOException, StartException;
    }

    record Step(String description, Action action) {}

    /** Returns the steps in the order of execution, and changes nothing. */
    List<Step> plan(boolean passwordLogin) throws IOException {
        var hostKeys = publicKeys(system, "ssh_host_*_key.pub");
        if (hostKeys.isEmpty()) {
            throw new IOException(system + " has no host key; install openssh-server");
        }
        var steps = new ArrayList<Step>();
        var userKeys = publicKeys(user, "id_*.pub");
        if (userKeys.isEmpty()) {
            var key = user.resolve("id_ed25519");
            if (Files.exists(key)) {
                throw new IOException(key + ".pub is missing; restore it with 'ssh-keygen -y -f " + key + "'");
            }
            steps.add(new Step("create the key " + key + ", without a passphrase", () -> generateKey(key)));
        }
        if (userKeys.isEmpty()
                || !contains(shared(), userKeys)
                || !contains(mount.resolve("local/ssh_known_hosts"), hostKeys)) {
            steps.add(new Step(
                    "publish the public keys of " + user + " in " + shared() + ", and the host keys in "
                            + mount.resolve("local/ssh_known_hosts"),
                    machine::publishKeys));
        }
        planAuthorizedKeys(steps);
        planClient(steps);
        if (passwordLogin) {
            planServer(steps);
        }
        return steps;
    }

    private void generateKey(Path key) throws IOException, StartException {
        Files.createDirectories(
                user, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        machine.generateKey(key);
    }

    private Path shared() {
        return mount.resolve("priv/authorized_keys");
    }

    /** By default sshd also reads {@code authorized_keys2}, so the present keys keep working while nothing is mounted. */
    private void planAuthorizedKeys(List<Step> steps) throws IOException {
        var own = user.resolve("authorized_keys");
        if (Files.isSymbolicLink(own) && Files.readSymbolicLink(own).equals(shared())) {
            return;
        }
        var lines = read(own).lines().filter(line -> !line.isBlank()).toList();
        if (!lines.isEmpty()) {
            var fallback = user.resolve("authorized_keys2");
            steps.add(new Step(
                    "copy the lines of " + own + " to " + fallback + ", for logins while the node is stopped", () -> {
                        append(fallback, missing(fallback, lines));
                        Files.setPosixFilePermissions(fallback, PosixFilePermissions.fromString("rw-------"));
                    }));
            steps.add(new Step(
                    "merge these lines into " + shared() + ", so that their keys are accepted on all nodes",
                    () -> merge(lines)));
        }
        steps.add(new Step(
                (Files.exists(own, NOFOLLOW_LINKS) ? "replace " + own + " with a link to " : "link " + own + " to ")
                        + shared(),
                () -> link(own)));
    }

    /** Takes the lock under which the nodes rewrite the file. */
    private void merge(List<String> lines) throws IOException {
        var lock = Files.createDirectories(mount.resolve("priv/lock")).resolve("file-authorized_keys");
        acquire(lock);
        try {
            append(shared(), missing(shared(), lines));
        } finally {
            Files.delete(lock);
        }
    }

    /** Waits up to 30 s, because operators run the command on all nodes at once. */
    private static void acquire(Path lock) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (true) {
            try {
                Files.createDirectory(lock);
                return;
            } catch (FileAlreadyExistsException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("another node holds the lock " + lock, e);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    private void link(Path own) throws IOException {
        var draft = own.resolveSibling("authorized_keys.quorate-new");
        Files.deleteIfExists(draft);
        DurableFiles.publish(Files.createSymbolicLink(draft, shared()), own);
    }

    /** ssh uses the first value of each setting, so a section at the end overrides nothing. */
    private void planClient(List<Step> steps) throws IOException {
        var file = user.resolve("config");
        if (!read(file).contains(MARKER)) {
            var lines = CLIENT.formatted(MARKER, mount).lines().toList();
            steps.add(new Step(
                    "append to " + file + ", to prefer AES and to trust the published host keys:\n      "
                            + String.join("\n      ", lines),
                    () -> {
                        boolean isNew = Files.notExists(file);
                        append(file, lines);
                        if (isNew) {
                            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
                        }
                    }));
        }
    }

    private void planServer(List<Step> steps) throws IOException {
        var directory = system.resolve("sshd_config.d");
        var file = directory.resolve("quorate-root-login.conf");
        if (Files.exists(file)) {
            return;
        }
        if (!INCLUDE.matcher(read(system.resolve("sshd_config"))).find()) {
            throw new IOException(system.resolve("sshd_config") + " does not include " + directory
                    + "/*.conf; add that Include line, or use --no-password-login");
        }
        steps.add(new Step(
                "write '" + ROOT_LOGIN + "' to " + file + " and reload sshd, so that root can log in with a password",
                () -> {
                    Files.createDirectories(directory);
                    append(file, List.of(MARKER, ROOT_LOGIN));
                    try {
                        machine.reloadServer();
                    } catch (IOException | StartException e) {
                        Files.delete(file);
                        throw e;
                    }
                }));
    }

    /** Returns the Base64 part of each key. */
    private static List<String> publicKeys(Path directory, String glob) throws IOException {
        var keys = new ArrayList<String>();
        if (Files.isDirectory(directory)) {
            try (var files = Files.newDirectoryStream(directory, glob)) {
                for (var file : files) {
                    var fields = read(file).strip().split("\\s+", -1);
                    if (fields.length < 2) {
                        throw new IOException(file + " is not a public key; repair or remove it");
                    }
                    keys.add(fields[1]);
                }
            }
        }
        return keys;
    }

    private static boolean contains(Path file, List<String> keys) throws IOException {
        return keys.stream().allMatch(read(file)::contains);
    }

    private static List<String> missing(Path file, List<String> lines) throws IOException {
        var present = read(file).lines().toList();
        return lines.stream().filter(line -> !present.contains(line)).toList();
    }

    private static void append(Path file, List<String> lines) throws IOException {
        var present = read(file);
        var text = new StringBuilder(present.isEmpty() || present.endsWith("\n") ? "" : "\n");
        lines.forEach(line -> text.append(line).append('\n'));
        // Appends, because the file may be a link or be in the cluster file system.
        DurableFiles.sync(Files.writeString(file, text, ISO_8859_1, CREATE, APPEND));
    }

    /** Preserves every byte, whatever the encoding of the comments. A missing file is empty. */
    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
    }
}

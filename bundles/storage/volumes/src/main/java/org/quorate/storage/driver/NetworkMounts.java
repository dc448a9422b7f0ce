package org.quorate.storage.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.driver.StorageTools.Program;

/** Mounts NFS exports and CIFS shares. */
public final class NetworkMounts {
    private static final Program NFS = new Program("mount.nfs", "nfs-common");
    private static final Program CIFS = new Program("mount.cifs", "cifs-utils");
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final String SERVER = "[A-Za-z0-9_:][A-Za-z0-9_.:%-]*|\\[[0-9A-Fa-f:.]+\\]";
    private static final String SERVER_RULE = "a host name or an IP address";
    private static final String OPTION_VALUE = "[^,\\p{Cntrl}]+";
    private static final String OPTION_RULE = "text without commas";
    private static final Pattern PASSWORD_OPTION = Pattern.compile("(?i)(^|,)\\s*(pass(word)?2?=|user(name)?=[^,]*%)");

    /** Reads the password file of a storage. */
    @FunctionalInterface
    public interface Passwords {
        /** Returns the content of {@code priv/storage/ID.pw}, which is empty if the file does not exist. */
        String read(String storage) throws StorageException;
    }

    private final StorageTools programs;
    private final Mounts mounts;
    private final Passwords passwords;
    private final KeyedLocks mounting = new KeyedLocks();

    /** Creates the object without mounting anything. */
    public NetworkMounts(StorageTools programs, Mounts mounts, Passwords passwords) {
        this.programs = programs;
        this.mounts = mounts;
        this.passwords = passwords;
    }

    static boolean supports(StorageSettings storage) {
        return storage.type().equals("nfs") || storage.type().equals("cifs");
    }

    /** Mounts a storage, unless something is mounted on the directory. */
    void mount(StorageSettings storage, Path directory) throws StorageException, InterruptedException {
        if (!mounting.acquire(directory.toString(), TIMEOUT)) {
            throw new StorageException("mounting " + directory + " has not finished; check the server");
        }
        try {
            // A stale mount cannot be accessed, and must not be covered by another.
            if (mounts.lists(directory) || mounts.isMounted(directory)) {
                return;
            }
            boolean nfs = storage.type().equals("nfs");
            var arguments = nfs ? nfsArguments(storage, directory) : cifsArguments(storage, directory);
            programs.require(nfs ? NFS : CIFS);
            if (!Files.isDirectory(directory)) {
                StorageDirectory.createBase(storage, directory);
            }
            if (nfs) {
                programs.run(NFS, TIMEOUT, arguments);
            } else {
                programs.run(CIFS, TIMEOUT, arguments, Map.of("PASSWD_FD", "0"), password(storage));
            }
        } catch (IOException e) {
            throw Failures.cannot("mount " + directory, e);
        } finally {
            mounting.release(directory.toString());
        }
    }

    private static List<String> nfsArguments(StorageSettings storage, Path directory) throws StorageException {
        var server = Keys.required(storage, "server", SERVER, SERVER_RULE);
        var host = server.contains(":") && !server.startsWith("[") ? "[" + server + "]" : server;
        var export = Keys.required(storage, "export", "/\\P{Cntrl}*", "an absolute path");
        var arguments = new ArrayList<>(List.of(host + ":" + export, directory.toString()));
        options(storage).ifPresent(options -> arguments.addAll(List.of("-o", options)));
        return arguments;
    }

    private List<String> cifsArguments(StorageSettings storage, Path directory) throws StorageException {
        var source =
                "//" + Keys.required(storage, "server", SERVER, SERVER_RULE).replaceAll("[\\[\\]]", "") + "/"
                        + Keys.required(storage, "share", OPTION_VALUE, OPTION_RULE)
                        + Keys.optional(storage, "subdir", "/[^,\\p{Cntrl}]*", "an absolute path without commas")
                                .orElse("");
        var user = Keys.optional(storage, "username", "[^,%\\p{Cntrl}]+", "text without commas and '%'");
        if (user.isPresent() && password(storage).isEmpty()) {
            throw new StorageException("the password of user " + user.get()
                    + " is missing; write password=PASSWORD to priv/storage/" + storage.id() + ".pw");
        }
        // SMB's byte-range locks are mandatory. Without nobrl, QEMU's lock on an image blocks its own writes.
        var options = new ArrayList<>(
                List.of("soft", "nobrl", user.map(name -> "username=" + name).orElse("guest")));
        Keys.optional(storage, "domain", OPTION_VALUE, OPTION_RULE)
                .ifPresent(domain -> options.add("domain=" + domain));
        Keys.optional(storage, "smbversion", "default|[0-9.]+", "default or a version such as 3.11")
                .ifPresent(version -> options.add("vers=" + version));
        options(storage).ifPresent(options::add);
        return List.of(source, directory.toString(), "-o", String.join(",", options));
    }

    private static Optional<String> options(StorageSettings storage) throws StorageException {
        var options = Keys.optional(storage, "options", "[A-Za-z_]\\P{Cntrl}*", "mount options, separated by commas");
        if (options.isPresent() && PASSWORD_OPTION.matcher(options.get()).find()) {
            throw new StorageException(
                    "options in storage.cfg contains a password, which every user could read; move it to priv/storage/"
                            + storage.id() + ".pw");
        }
        return options;
    }

    private String password(StorageSettings storage) throws StorageException {
        return passwords.read(storage.id()).lines().findFirst().orElse("").replaceFirst("^password=", "");
    }
}

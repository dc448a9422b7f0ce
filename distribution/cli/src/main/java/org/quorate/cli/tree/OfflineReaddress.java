package org.quorate.cli.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.quorate.cli.client.NodeLocation;
import org.quorate.config.ConfigurationException;
import org.quorate.config.readdress.LocalMachine;
import org.quorate.config.readdress.NewAddresses;
import org.quorate.config.readdress.OfflineMove;
import org.quorate.config.readdress.ReaddressException;
import org.quorate.input.IoErrors;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.HomeLock;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.operations.CommandLine;
import org.quorate.operations.declaration.Rule;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.HomeDatabase;

/** Runs {@code cluster readdress --offline} for a stopped node, which may be unable to start with its old addresses. */
final class OfflineReaddress {
    static final List<String> COMMAND = List.of("cluster", "readdress");
    private static final String CONFIGURATION = "etc/corosync.conf";

    private OfflineReaddress() {}

    /** Returns the exit code; empty if the command is for a running node. The syntax of the arguments has been checked. */
    static OptionalInt runIfStopped(Branch command, List<String> arguments, ProgramOptions options)
            throws StartException {
        var values = new TreeMap<String, String>();
        new CommandLine(command.variants().getFirst().syntax(), arguments)
                .values()
                .forEach((name, given) -> values.put(name, given.getLast()));
        var home = options.resolveHome(command.name());
        if (!isSet(values, "offline") || Files.notExists(home.resolve(CONFIGURATION))) {
            return OptionalInt.empty();
        }
        try {
            NodeLocation.checkOwner(command.name(), home);
            var directories = new HomeDirectories(home);
            directories.create();
            var lock = HomeLock.tryTake(directories);
            if (lock.isEmpty()) {
                return OptionalInt.empty();
            }
            try (var _ = lock.get()) {
                var lines = move(home, values);
                System.out.println(
                        options.json() ? Json.createArrayBuilder(lines).build() : String.join("\n", lines));
                return OptionalInt.of(0);
            }
        } catch (IOException e) {
            throw StartException.environment(IoErrors.withPath(e));
        }
    }

    private static List<String> move(Path home, Map<String, String> values) throws StartException {
        var wanted = parse(values);
        try {
            var files = HomeDatabase.of(home);
            return new OfflineMove(
                            home.resolve(CONFIGURATION),
                            Optional.empty(),
                            LocalMachine.of(home),
                            false,
                            path -> Optional.ofNullable(files.find(path))
                                    .map(entry -> new String(entry.content(), UTF_8))
                                    .orElse(""))
                    .run(wanted, isSet(values, "force"), isSet(values, "dry-run"))
                    .lines();
        } catch (ProvisioningException e) {
            throw ProvisioningBridge.translate(e);
        } catch (ConfigurationException | ReaddressException e) {
            throw failure(StartException.ENVIRONMENT, "cannot change the addresses:\n" + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw StartException.environment("interrupted; repeat the command");
        }
    }

    private static NewAddresses parse(Map<String, String> values) throws StartException {
        try {
            return NewAddresses.of(
                    Optional.ofNullable(values.get("file")).map(Path::of),
                    Optional.ofNullable(values.get("node")),
                    values);
        } catch (ConfigurationException e) {
            throw failure(StartException.CONFIGURATION, e.getMessage() + "\nnothing was changed");
        }
    }

    private static boolean isSet(Map<String, String> values, String flag) throws StartException {
        return values.containsKey(flag)
                && Rule.bool(values.get(flag)).orElseThrow(() -> StartException.usage("--" + flag + " must be 0 or 1"));
    }

    private static StartException failure(int exitCode, String message) {
        return new StartException(exitCode, List.of(message));
    }
}

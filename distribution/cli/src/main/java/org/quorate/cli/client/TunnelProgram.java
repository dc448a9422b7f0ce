package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.config.LocalAddresses;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.StartException;
import org.quorate.pve.formats.DatacenterConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm mtunnel}. Programs parse its output, so each line starts with a fixed keyword. */
@Command(
        header = "Serve a migration request from another node.",
        description = "The source node of a migration runs this command on the target node over SSH.")
final class TunnelProgram implements Callable<Integer> {
    private static final String COMMAND = "pvecm mtunnel";
    private static final String NETWORK = "--migration_network";
    private static final String GET_IP = "--get_migration_ip";
    private static final String RUN = "--run-command";

    /** Firewalls of Proxmox VE let these through. */
    private static final int FIRST_PORT = 60_000;

    private static final int LAST_PORT = 60_049;
    private static final int ACCEPT_TIMEOUT_MILLIS = 60_000;
    private static final int NOT_QUORATE = 2;

    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable String homeOption;

    @Option(names = GET_IP, description = "Print the migration address of this node.")
    private boolean printAddress;

    @Option(
            names = NETWORK,
            paramLabel = "CIDR",
            description = "The migration network. Default: the one in datacenter.cfg.")
    private @Nullable String migrationNetwork;

    @Option(names = RUN, description = "Accept one connection and pass it to COMMAND as standard input.")
    private boolean runCommand;

    @Parameters(paramLabel = "COMMAND", description = "The command for --run-command, with its own arguments.")
    private List<String> command = new ArrayList<>();

    @Override
    public Integer call() throws StartException {
        if (printAddress && runCommand || runCommand == command.isEmpty()) {
            throw StartException.usage(
                    COMMAND + ": " + RUN + " and a command require each other, and cannot be combined with " + GET_IP);
        }
        var home = NodeSocket.home("pvecm", Optional.ofNullable(homeOption));
        if (CommandClient.ask(home, "pvecm:status").exitCode() == NOT_QUORATE) {
            System.out.println("no quorum");
            return 0;
        }
        if (printAddress) {
            System.out.println(migrationAddress(home, Optional.ofNullable(migrationNetwork))
                    .map(address -> "ip: '" + address.getHostAddress() + "'")
                    .orElse("no ip"));
            return 0;
        }
        if (runCommand) {
            var address = migrationAddress(home, Optional.ofNullable(migrationNetwork))
                    .orElseThrow(() -> StartException.environment(
                            COMMAND + ": this node has no address in the migration network"));
            return receive(address);
        }
        System.out.println("tunnel online");
        awaitEnd();
        return 0;
    }

    private static void awaitEnd() throws StartException {
        var input = new BufferedReader(new InputStreamReader(new LimitedInput(System.in), UTF_8));
        try {
            for (var line = input.readLine(); line != null && !line.equals("quit"); ) {
                line = input.readLine();
            }
        } catch (IOException e) {
            throw StartException.environment(COMMAND + ": cannot read standard input: " + IoErrors.describe(e));
        }
    }

    // ---- the address

    /** Returns the address of this machine in the migration network, or the node address if no network is set. */
    private static Optional<InetAddress> migrationAddress(Path home, Optional<String> given) throws StartException {
        var network = given.or(() -> configured(home));
        if (network.isEmpty()) {
            return Optional.of(ownAddress(home));
        }
        var found = Optional.of(network.get())
                .filter(text -> text.contains("/"))
                .flatMap(Network::of)
                .orElseThrow(() -> StartException.usage(COMMAND + ": found network " + network.get()
                        + ", must be in CIDR notation, such as 10.0.0.0/24"))
                .of(LocalAddresses.system());
        if (found.size() > 1) {
            throw StartException.environment(COMMAND + ": this machine has several addresses in " + network.get() + ": "
                    + found.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", ")));
        }
        return found.stream().findFirst();
    }

    private static Optional<String> configured(Path home) {
        try {
            var options = DatacenterConfig.parse(
                    CommandClient.ask(home, "tree:cat datacenter.cfg").output().getBytes(UTF_8));
            return options.migrationNetwork();
        } catch (StartException e) {
            return Optional.empty(); // the node has just ended; whatever follows says so
        }
    }

    /** Reads the node address from {@code .members}. */
    private static InetAddress ownAddress(Path home) throws StartException {
        var members = CommandClient.ask(home, "tree:cat .members").output();
        try (var reader = Json.createReader(new StringReader(members))) {
            var file = reader.readObject();
            if (file.get("nodelist") instanceof JsonObject nodes
                    && nodes.get(file.getString("nodename", "")) instanceof JsonObject own) {
                return InetAddress.getByName(own.getString("ip", ""));
            }
        } catch (JsonException | UnknownHostException e) {
            // said below
        }
        throw StartException.environment(COMMAND + ": the address of this node is missing from .members");
    }

    // ---- the connection

    /** Hands one connection to a command as its input. */
    private int receive(InetAddress address) throws StartException {
        try (var server = listen(address)) {
            server.setSoTimeout(ACCEPT_TIMEOUT_MILLIS);
            System.out.println("ip: '" + address.getHostAddress() + "'");
            System.out.println("port: '" + server.getLocalPort() + "'");
            try (var connection = server.accept()) {
                var process = new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
                try (var input = process.getOutputStream()) {
                    connection.getInputStream().transferTo(input);
                }
                return process.onExit().join().exitValue();
            }
        } catch (SocketTimeoutException e) {
            throw StartException.environment(COMMAND + ": no connection within " + ACCEPT_TIMEOUT_MILLIS / 1000 + " s");
        } catch (IOException e) {
            throw StartException.environment(COMMAND + ": " + command.getFirst() + ": " + IoErrors.describe(e));
        }
    }

    private static ServerSocket listen(InetAddress address) throws IOException {
        for (int port = FIRST_PORT; port <= LAST_PORT; port++) {
            try {
                return new ServerSocket(port, 1, address);
            } catch (IOException e) {
                // in use
            }
        }
        throw new IOException("no port from " + FIRST_PORT + " to " + LAST_PORT + " is free");
    }
}

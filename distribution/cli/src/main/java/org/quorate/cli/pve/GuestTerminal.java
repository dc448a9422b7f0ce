package org.quorate.cli.pve;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.quorate.cli.client.CommandClient;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.client.RawTerminal;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;

/** Connects the terminal of this process to a guest, through the socket or program that the node names. */
public record GuestTerminal(String program, String command, Path home) {
    private static final Map<String, String> PROGRAMS = Map.of("qm", "qm", "vm", "qm", "pct", "pct", "ct", "pct");
    private static final Argument VMID = new Argument(List.of("vmid"), "VMID", "guest ID", true, false, List.of());
    private static final Argument COMMAND =
            new Argument(List.of("command"), "-- COMMAND", "the program and its arguments", true, true, List.of());
    private static final Argument PORT = new Argument(
            List.of("iface"),
            "PORT",
            "serial port (default: the first one)",
            false,
            false,
            List.of("serial0", "serial1", "serial2", "serial3"));
    private static final String SERIAL = """
    Connect to a serial port; Ctrl+O exits.
    The virtual machine needs a port such as serial0: socket.
    After piped input has ended, the command exits when the port has been silent for 1 second, or after 10 seconds.""";

    /** Returns the commands of a noun that connect to a guest. */
    public static List<CommandSyntax> commands(String noun) {
        return switch (PROGRAMS.getOrDefault(noun, "")) {
            case "qm" ->
                List.of(new CommandSyntax(List.of(noun, "terminal"), SERIAL, List.of(VMID), List.of(PORT), false));
            case "pct" ->
                List.of(
                        syntax(noun, "console", "Connect to the console of a running container.", VMID),
                        syntax(noun, "enter", "Start a shell in a running container.", VMID),
                        syntax(
                                noun,
                                "exec",
                                "Run a command in a running container, and return its exit code.",
                                VMID,
                                COMMAND));
            default -> List.of();
        };
    }

    private static CommandSyntax syntax(String noun, String verb, String description, Argument... operands) {
        return new CommandSyntax(List.of(noun, verb), description, List.of(operands), List.of(), false);
    }

    /** Returns whether the words name one of the {@link #commands}. */
    public static boolean connects(List<String> words) {
        return commands(words.getFirst()).stream()
                .anyMatch(syntax -> syntax.words().equals(words));
    }

    /** Creates one of the {@link #commands}. */
    public static GuestTerminal of(List<String> words, Path home) {
        return new GuestTerminal(Objects.requireNonNull(PROGRAMS.get(words.getFirst())), words.get(1), home);
    }

    /** Connects, and returns the exit code when the session has ended. */
    public int run(List<String> operands) throws StartException {
        var name = program + " " + command;
        var request = CommandClient.statement(program + ":attach", request(operands), true);
        try {
            // The node chooses the program, so it must not be the node of a less privileged user.
            NodeLocation.checkOwner(name, home);
            var answer = CommandClient.ask(home, request);
            if (answer.exitCode() != 0) {
                System.err.print(answer.errors().replace(program + " attach: ", name + ": "));
                return answer.exitCode();
            }
            try (var reader = Json.createReader(new StringReader(answer.output()))) {
                return connect(reader.readObject());
            }
        } catch (IOException e) {
            throw StartException.environment(name + ": cannot connect to the guest: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw StartException.environment(name + ": interrupted");
        }
    }

    /** Returns the arguments of the shell command {@code attach}. */
    List<String> request(List<String> operands) throws StartException {
        var arguments = new ArrayList<>(operands);
        if (command.equals("exec")) {
            if (arguments.size() > 1 && !arguments.get(1).equals("--")) {
                arguments.add(1, "--");
            }
            if (arguments.size() < 3) {
                throw StartException.usage("pct exec: the command is missing; use pct exec VMID -- COMMAND");
            }
        } else if (program.equals("pct") && arguments.size() > 1) {
            throw StartException.usage("pct " + command + ": unexpected argument " + arguments.get(1));
        }
        arguments.addFirst(Set.of("enter", "exec").contains(command) ? "enter" : "terminal");
        return arguments;
    }

    private static int connect(JsonObject console) throws IOException, InterruptedException {
        if (console.containsKey("command")) {
            var line = console.getJsonArray("command").getValuesAs(JsonString::getString);
            return new ProcessBuilder(line).inheritIO().start().waitFor();
        }
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(console.getString("socket")))) {
            var relay = new SerialRelay(
                    socket, new FileInputStream(FileDescriptor.in), new FileOutputStream(FileDescriptor.out));
            if (Boolean.getBoolean("quorate.terminal")) {
                System.err.println("connected to the serial port; press Ctrl+O to exit");
                try (var _ = RawTerminal.enter()) {
                    relay.run();
                }
                System.err.println();
            } else {
                relay.run();
            }
        }
        return 0;
    }
}

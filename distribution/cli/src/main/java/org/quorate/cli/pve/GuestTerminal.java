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
import java.util.Set;
import org.quorate.cli.client.CommandClient;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.client.RawTerminal;
import org.quorate.launcher.StartException;

/** Connects the terminal of this process to a guest, through the socket or program that the node names. */
record GuestTerminal(String program, String command, Path home) {
    static final Set<String> COMMANDS = Set.of("qm terminal", "pct console", "pct enter", "pct exec");

    int run(List<String> operands) throws StartException {
        var name = program + " " + command;
        var request = Invocation.statement(program + ":attach", request(operands), true);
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

package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.cli.NodeArguments;
import org.quorate.cli.client.BoundedCommands;
import org.quorate.cli.client.NodeLocation;
import org.quorate.launcher.NodeRequest;
import org.quorate.launcher.StartException;

/** Checks that a node can run below Proxmox VE with the settings in {@code /etc/default/quorate}. */
record ProxmoxDefaults(Path file, Plan plan) {
    private static final String HOME = "/var/lib/quorate";
    private static final String MOUNT = "/etc/pve";
    private static final String PRINT = "QUORATE_HOME=" + HOME + "; . \"$0\" >/dev/null; env -0";

    void check() throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        var answer = BoundedCommands.program(
                List.of("env", "-i", "/bin/sh", "-aec", PRINT, file.toString()), Machine.PROGRAM_TIMEOUT);
        if (answer.exitCode() != 0) {
            error(Machine.message(answer) + "; write each setting as NAME=\"VALUE\"");
            return;
        }
        var values = new HashMap<String, String>();
        Stream.of(answer.output().split("\0"))
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        require("QUORATE_HOME", values.getOrDefault("QUORATE_HOME", HOME).replaceAll("/$", ""), HOME);
        if (!List.of("", "yes", "no").contains(values.getOrDefault("QUORATE_IPC", ""))) {
            error("QUORATE_IPC is neither yes nor no; remove the setting");
        }
        try {
            nodeOptions(values);
        } catch (StartException e) {
            error(e.lines().getFirst());
        }
        javaOptions(split(values.getOrDefault("QUORATE_JAVA_OPTS", "")));
    }

    private void nodeOptions(Map<String, String> values) throws StartException, IOException {
        var arguments = new ArrayList<>(split(values.getOrDefault("QUORATE_OPTIONS", "")));
        addDefault(arguments, "--home", HOME);
        addDefault(arguments, "--rest", values.getOrDefault("QUORATE_REST", ""));
        addDefault(arguments, "--name", values.getOrDefault("QUORATE_NAME", ""));
        addDefault(arguments, "--mount", values.getOrDefault("QUORATE_MOUNT", MOUNT));
        var request = NodeArguments.parse(arguments);
        var host = NodeLocation.hostName();
        require("--home", request.home().toString(), HOME);
        require("the mount point", request.mount().map(Path::toString).orElse(""), MOUNT);
        require("the node's name", request.name().orElse(host), host);
        require("the engine", request.engine().orElse(NodeRequest.TOTEM), NodeRequest.TOTEM);
        request.config().ifPresent(path -> require("--config", path.toString(), "/etc/corosync/corosync.conf"));
        if (request.rest().filter(address -> address.matches("(.*:)?8006")).isPresent()) {
            error("port 8006 belongs to pveproxy; give the REST API another port, such as 8007");
        }
    }

    private static void addDefault(List<String> arguments, String option, String value) {
        if (!value.isEmpty() && arguments.stream().noneMatch(given -> given.matches(option + "(=.*)?"))) {
            arguments.add(option + "=" + value);
        }
    }

    /** Agents are left out, because they would run. */
    private void javaOptions(List<String> options) {
        if (options.isEmpty()) {
            return;
        }
        var line = new ArrayList<>(options);
        line.removeIf(option -> option.matches("-(agent|javaagent|Xrun|XX:StartFlightRecording).*"));
        line.addFirst(System.getProperty("java.home") + "/bin/java");
        line.add("-XX:-UsePerfData"); // it would leave a directory in /tmp
        line.add("-version");
        var answer = BoundedCommands.program(line, Machine.PROGRAM_TIMEOUT);
        if (answer.exitCode() != 0) {
            error("Java does not start with QUORATE_JAVA_OPTS (" + Machine.message(answer) + "); correct the variable");
        }
    }

    private static List<String> split(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    private void require(String setting, String found, String needed) {
        if (!found.equals(needed)) {
            error(setting + " is \"" + found + "\", but quorate-pve needs " + needed + "; remove the setting");
        }
    }

    private void error(String text) {
        plan.error(file + ": " + text);
    }
}

package org.quorate.fence.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.fence.FenceDevice;
import org.quorate.fence.FenceEdit;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.ConfigLine;
import org.quorate.fence.config.ConfigLines;
import org.quorate.fence.config.ConfigText;
import org.quorate.fence.config.FenceConfigException;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.tree.ClusterTree;

/** Lists and edits the devices of a configuration in memory. Secrets go to {@link StagedSecrets}, never into the text. Not thread safe. */
final class DeviceEditor {
    private static final String NODE = "node";
    private static final String PASSWORD = "password";

    private final ClusterTree tree;
    private final Devices devices;
    private final KnownNames names;
    private final ConfigLines lines;
    private StagedSecrets secrets;

    /** The usable agents of one name, such as the built-in one and the program. */
    private record Agent(String name, List<Declaration> declarations) {
        /** Returns the name of the parameter that a key stands for; empty if there is none. */
        Optional<String> parameter(String key) {
            return declarations.stream()
                    .flatMap(declaration -> declaration.metadata().parameter(key).stream())
                    .map(Parameter::name)
                    .findFirst();
        }

        boolean isSecret(String key) {
            return declarations.stream()
                    .anyMatch(declaration -> declaration.isSecret(key).orElse(false));
        }

        /** Returns the parameter that the password file of a level supplies. */
        String password() {
            return declarations.stream()
                    .flatMap(declaration -> declaration.passwordParameter().stream())
                    .map(Parameter::name)
                    .findFirst()
                    .orElse(PASSWORD);
        }
    }

    DeviceEditor(ClusterTree tree, Devices devices, KnownNames names, ConfigLines lines, StagedSecrets secrets) {
        this.tree = tree;
        this.devices = devices;
        this.names = names;
        this.lines = lines;
        this.secrets = secrets;
    }

    StagedSecrets secrets() {
        return secrets.effective(tree);
    }

    List<FenceDevice> list() throws InterruptedException {
        var all = new ArrayList<FenceDevice>();
        for (var device : lines.devices()) {
            var agent = agent(device);
            var stored = new TreeSet<>(files().secrets(device.device()).keySet());
            files().password(device.device()).ifPresent(_ -> stored.add(agent.password()));
            var connections = lines.connections(device).stream()
                    .map(line -> new FenceDevice.Connection(
                            line.parameters().getOrDefault(NODE, ""), parameters(line, agent, new TreeSet<>())))
                    .toList();
            all.add(new FenceDevice(device.device(), device.agent(), parameters(device, agent, stored), connections));
        }
        return all;
    }

    /** Omits an unknown flag, which may be the rest of a secret that contains a space. */
    private static FenceDevice.Parameters parameters(ConfigLine line, Agent agent, TreeSet<String> hidden) {
        var values = new TreeMap<String, String>();
        line.parameters().forEach((key, value) -> {
            if (ConfigText.OWN_KEYS.contains(key) || (agent.parameter(key).isPresent() && !agent.isSecret(key))) {
                values.put(key, value);
            } else if (!line.isFlag(key)) {
                hidden.add(key);
            }
        });
        values.remove(NODE);
        return new FenceDevice.Parameters(values, List.copyOf(hidden));
    }

    void apply(FenceEdit edit) throws FenceRefusedException, FenceConfigException, InterruptedException {
        switch (edit) {
            case FenceEdit.AddDevice(var name, var agent, var parameters) -> {
                if (lines.device(name).isPresent()) {
                    throw new FenceRefusedException("device " + name + " already exists; choose another name");
                }
                if (!devices.agents().names().contains(agent)) {
                    throw new FenceRefusedException(Agents.notInstalled(agent));
                }
                changeDevice(lines.addDevice(name, agent), parameters);
            }
            case FenceEdit.ChangeDevice(var name, var parameters) -> changeDevice(device(name), parameters);
            case FenceEdit.RemoveDevice(var name) -> removeDevice(device(name));
            case FenceEdit.AddConnection(var name, var node, var parameters) -> {
                names.id(node);
                changeConnection(lines.addConnection(device(name), node), parameters);
            }
            case FenceEdit.ChangeConnection(var name, var number, var parameters) ->
                changeConnection(connection(name, number), parameters);
            case FenceEdit.RemoveConnection(var name, var number) -> lines.remove(connection(name, number));
        }
    }

    private void changeDevice(ConfigLine device, Map<String, String> parameters)
            throws FenceRefusedException, FenceConfigException, InterruptedException {
        var agent = agent(device);
        var line = device;
        for (var entry : parameters.entrySet()) {
            var key = entry.getKey();
            var value = entry.getValue();
            check(device, agent, key, value);
            if (!agent.isSecret(key) && !value.isEmpty()) {
                line = line.with(key, value);
                continue;
            }
            for (var written : line.parameters().keySet()) {
                if (written.equals(key)
                        || (!value.isEmpty() && agent.parameter(written).equals(agent.parameter(key)))) {
                    line = line.with(written, "");
                }
            }
            stageSecret(device.device(), agent, agent.parameter(key).orElse(key), value);
        }
        lines.replace(device, line);
    }

    /** Prefers the password file of the level, which release 0.1.0 reads too, unless other devices may share it. */
    private void stageSecret(String device, Agent agent, String parameter, String value) throws FenceRefusedException {
        boolean isPassword = parameter.equals(agent.password());
        boolean usesLevel = isPassword && !files().secrets(device).containsKey(parameter);
        boolean shared = sharesLevel(device);
        if (usesLevel && shared && value.isEmpty() && files().password(device).isPresent()) {
            throw new FenceRefusedException("the password of device " + device
                    + " is shared with the other devices of its level; to remove it from all, delete "
                    + FenceFile.passwordPath(device));
        }
        if (isPassword && !shared && (usesLevel || value.isEmpty())) {
            secrets = secrets.with(FenceFile.passwordPath(device), value);
        }
        if (!usesLevel || shared) {
            secrets = secrets.with(FenceFile.secretPath(device, parameter), value);
        }
    }

    private boolean sharesLevel(String device) {
        return lines.devices().stream()
                .map(ConfigLine::device)
                .anyMatch(other ->
                        !other.equals(device) && FenceFile.passwordPath(other).equals(FenceFile.passwordPath(device)));
    }

    private void removeDevice(ConfigLine device) throws FenceConfigException {
        var name = device.device();
        for (var parameter : files().secrets(name).keySet()) {
            secrets = secrets.with(FenceFile.secretPath(name, parameter), "");
        }
        if (!sharesLevel(name)) {
            secrets = secrets.with(FenceFile.passwordPath(name), "");
        }
        for (var connection : lines.connections(device)) {
            lines.remove(connection);
        }
        lines.remove(device);
    }

    private void changeConnection(ConfigLine connection, Map<String, String> parameters)
            throws FenceRefusedException, FenceConfigException, InterruptedException {
        var agent = agent(device(connection.device()));
        var line = connection;
        for (var entry : parameters.entrySet()) {
            check(connection, agent, entry.getKey(), entry.getValue());
            if (agent.isSecret(entry.getKey()) && !entry.getValue().isEmpty()) {
                throw refusal(
                        connection,
                        entry.getKey() + " is secret; set it on the device, which stores it in a private file");
            }
            line = line.with(entry.getKey(), entry.getValue());
        }
        lines.replace(connection, line);
    }

    /** An unknown key may be removed, which repairs the line. */
    private static void check(ConfigLine line, Agent agent, String key, String value) throws FenceRefusedException {
        if (!key.matches("[\\w-]+")) {
            throw refusal(line, "the name of a parameter must consist of letters, digits, '_' and '-'");
        }
        if (key.equals(NODE)) {
            throw refusal(line, "node is not a parameter; add or remove a connection instead");
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw refusal(line, "the value of " + key + " has a control character; remove it");
        }
        if (value.isEmpty()
                || ConfigText.OWN_KEYS.contains(key)
                || agent.parameter(key).isPresent()) {
            return;
        }
        throw refusal(
                line,
                agent.declarations().isEmpty()
                        ? "agent " + agent.name() + " is not usable on this node; see 'quorate fence agent "
                                + agent.name() + "'"
                        : "its agent has no parameter '" + key + "' ('quorate fence agent " + agent.name()
                                + "' lists the parameters)");
    }

    private static FenceRefusedException refusal(ConfigLine line, String problem) {
        return new FenceRefusedException("device " + line.device() + ": " + problem);
    }

    private ConfigLine device(String name) throws FenceRefusedException {
        return lines.device(name)
                .orElseThrow(
                        () -> new FenceRefusedException("device " + name + " does not exist; list the devices again"));
    }

    private ConfigLine connection(String device, int number) throws FenceRefusedException {
        var connections = lines.connections(device(device));
        if (number < 1 || number > connections.size()) {
            throw new FenceRefusedException(
                    "device " + device + " has no connection " + number + "; it has " + connections.size());
        }
        return connections.get(number - 1);
    }

    private Agent agent(ConfigLine device) throws InterruptedException {
        return new Agent(device.agent(), devices.agents().declarations(device.agent(), devices.timeout()));
    }

    private FenceFile files() {
        return new FenceFile(tree, secrets);
    }
}

package org.quorate.fence.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The devices of each node.
 * <pre>
 * device  NAME[:NUMBER] AGENT [KEY=VALUE | KEY]...
 * connect NAME[:NUMBER] node=NODE [KEY=VALUE | KEY]...
 * </pre>
 * Devices are tried in the order of the file. Those with one name and several numbers are one level: all must do it. Words
 * may be in quotes; a key without a value is a flag. {@code action} and {@code unfence} are not passed to the agent; see {@link Step}.
 */
public final class FenceConfig {
    /** The active file. */
    public static final String PATH = "ha/fence.cfg";

    /** The value of a key that is written without one. */
    public static final String ON = "1";

    private static final String DEVICE = "device";
    private static final String CONNECT = "connect";
    private static final String NODE = "node";
    private static final String ACTION = "action";
    private static final String UNFENCE = "unfence";

    private final String file;
    private final Map<String, Device> devices = new LinkedHashMap<>();
    private final List<Connection> connections = new ArrayList<>();
    private final SortedMap<Integer, String> warnings = new TreeMap<>();

    private record Device(String name, String agent, Map<String, String> parameters, int line) {}

    private record Connection(String device, String node, Map<String, String> parameters, int line) {}

    private FenceConfig(String file) {
        this.file = file;
    }

    /** Reads the active file. */
    public static FenceConfig parse(String text) throws FenceConfigException {
        return parse(text, PATH);
    }

    /**
     * Reads a file.
     *
     * @throws FenceConfigException with each line that is wrong
     */
    public static FenceConfig parse(String text, String file) throws FenceConfigException {
        var config = new FenceConfig(file);
        var problems = config.read(text);
        if (!problems.isEmpty()) {
            throw new FenceConfigException(problems.toArray(String[]::new));
        }
        return config;
    }

    /** Returns the agent of each device. Ignores invalid lines. */
    public static SortedMap<String, String> agents(String text) {
        var config = new FenceConfig(PATH);
        config.read(text);
        var agents = new TreeMap<String, String>();
        config.devices.forEach((name, device) -> agents.put(name, device.agent()));
        return agents;
    }

    /** Adds the valid lines, and returns the problems of the others. */
    private List<String> read(String text) {
        var problems = new ArrayList<String>();
        int number = 0;
        for (var line : text.replaceFirst("^\\uFEFF", "").lines().toList()) {
            number++;
            var tokenizer = new LineTokenizer();
            try {
                add(tokenizer.split(line), number);
                if (tokenizer.invisibleCharacter().isPresent()) {
                    warnings.put(number, tokenizer.invisibleCharacter().get());
                }
            } catch (FenceConfigException e) {
                problems.add(
                        "line " + number + ": " + tokenizer.invisibleCharacter().orElse(e.getMessage()));
            }
        }
        return problems;
    }

    private void add(List<String> words, int line) throws FenceConfigException {
        if (words.isEmpty()) {
            return;
        }
        if (words.size() < 3) {
            throw new FenceConfigException("must be 'device NAME AGENT KEY=VALUE...' or 'connect NAME node=NODE...'");
        }
        var name = name(words.get(1));
        switch (words.getFirst()) {
            case DEVICE -> {
                var device = new Device(name, shown(words.get(2)), parameters(words.subList(3, words.size())), line);
                if (devices.putIfAbsent(name, device) != null) {
                    throw new FenceConfigException("device " + name + " is already defined");
                }
            }
            case CONNECT -> {
                var parameters = parameters(words.subList(2, words.size()));
                var node = parameters.remove(NODE);
                if (node == null) {
                    throw new FenceConfigException("node=NODE is missing");
                }
                if (!devices.containsKey(name)) {
                    throw new FenceConfigException("device " + name + " is not defined before this line");
                }
                connections.add(new Connection(name, node, parameters, line));
            }
            default ->
                throw new FenceConfigException(
                        "'" + shown(words.getFirst()) + "' must be '" + DEVICE + "' or '" + CONNECT + "'");
        }
    }

    /** Masks the value of a misplaced parameter, which may be a secret. */
    static String shown(String word) {
        return word.replaceFirst("=.*", "=***");
    }

    static String name(String word) throws FenceConfigException {
        if (!word.matches("[A-Za-z0-9][A-Za-z0-9_.-]*(:[1-9][0-9]?)?")) {
            throw new FenceConfigException("'" + shown(word) + "' is not a valid device name");
        }
        return word;
    }

    private static Map<String, String> parameters(List<String> words) throws FenceConfigException {
        var parameters = new TreeMap<String, String>();
        for (var word : words) {
            int equals = word.indexOf('=');
            var key = equals < 0 ? word : word.substring(0, equals);
            if (key.isEmpty()) {
                throw new FenceConfigException("a value has no key; write KEY=VALUE without spaces");
            }
            if (key.equals(ACTION) && !word.matches("(?i)action=(off|reboot)")) {
                throw new FenceConfigException("action must be 'off' or 'reboot'");
            }
            if (key.equals(UNFENCE) && !word.matches("unfence(=[01])?")) {
                throw new FenceConfigException("unfence must be 0 or 1");
            }
            if (parameters.put(key, equals < 0 ? ON : word.substring(equals + 1)) != null) {
                throw new FenceConfigException(key + " is set twice");
            }
        }
        return parameters;
    }

    /** Returns the probable mistakes in this valid file, by line number. */
    public SortedMap<Integer, String> warnings() {
        return Collections.unmodifiableSortedMap(warnings);
    }

    /** Nodes with a device, each with its levels in the order in which they are tried. */
    public SortedMap<String, List<Level>> nodes() {
        var nodes = new TreeMap<String, List<Level>>();
        connections.stream().map(Connection::node).distinct().forEach(node -> nodes.put(node, levels(node)));
        return Collections.unmodifiableSortedMap(nodes);
    }

    private List<Level> levels(String node) {
        var levels = new LinkedHashMap<String, List<Step>>();
        for (var device : devices.values()) {
            for (var connection : connections) {
                if (connection.device().equals(device.name())
                        && connection.node().equals(node)) {
                    var parameters = new TreeMap<>(device.parameters());
                    parameters.putAll(connection.parameters());
                    boolean staysOff = "off".equalsIgnoreCase(parameters.remove(ACTION));
                    var unfence =
                            Optional.ofNullable(parameters.remove(UNFENCE)).map(ON::equals);
                    levels.computeIfAbsent(device.name().replaceFirst(":.*", ""), _ -> new ArrayList<>())
                            .add(new Step(
                                    device.name(),
                                    device.agent(),
                                    parameters,
                                    device.line(),
                                    connection.line(),
                                    staysOff,
                                    unfence,
                                    file));
                }
            }
        }
        return levels.values().stream().map(Level::new).toList();
    }
}

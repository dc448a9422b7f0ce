package org.quorate.config.readdress;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;

/**
 * The addresses that an operator wants nodes to have. Whatever the list omits stays as it is.
 *
 * <pre>
 * NODE link0=ADDRESS link1=ADDRESS management=ADDRESS   # comment
 * qdevice=ADDRESS
 * </pre>
 *
 * @param nodes ordered by name, so that the order of the lines has no effect
 * @param qdevice the address of the QNetd server
 */
public record NewAddresses(List<Node> nodes, Optional<String> qdevice) {
    private static final String MANAGEMENT = "management";
    private static final String QDEVICE = "qdevice";
    private static final String NODE_KEYS = "link[0-7]|" + MANAGEMENT;
    private static final String FORM = "write NODE link0=ADDRESS management=ADDRESS";

    /** The new addresses of one node. All are IP addresses, as the operator has spelled them. */
    public record Node(String name, SortedMap<Integer, String> links, Optional<String> management) {
        /** Returns the addresses that the machine must have. */
        public List<InetAddress> all() {
            return Stream.concat(links.values().stream(), management.stream())
                    .map(InetAddress::ofLiteral)
                    .distinct()
                    .toList();
        }
    }

    /**
     * Reads the arguments of the command: either a file, or a node with its options.
     *
     * @param options by name, such as {@code link0}; other options of the command are ignored
     */
    public static NewAddresses of(Optional<Path> file, Optional<String> node, Map<String, String> options)
            throws ConfigurationException {
        var fields = new TreeMap<>(options)
                .entrySet().stream()
                        .filter(option -> option.getKey().matches(NODE_KEYS))
                        .map(option -> option.getKey() + "=" + option.getValue())
                        .toList();
        if (file.isPresent() && node.isEmpty() && fields.isEmpty()) {
            return read(file.get());
        }
        if (file.isPresent() || node.isEmpty() || fields.isEmpty()) {
            throw refused("arguments", "give either FILE, or --node with --link0 to --link7 or --management", "");
        }
        var parser = new Parser("--node " + node.get());
        parser.node(0, node.get(), fields);
        return parser.result();
    }

    private static NewAddresses read(Path file) throws ConfigurationException {
        try {
            return parse(LimitedInput.text(file), file.toString());
        } catch (IOException e) {
            throw refused(file.toString(), "cannot be read (" + IoErrors.describe(e) + ")", "");
        }
    }

    /**
     * Parses a list.
     *
     * @throws ConfigurationException with every invalid line
     */
    public static NewAddresses parse(String text, String source) throws ConfigurationException {
        var parser = new Parser(source);
        var lines = text.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            parser.line(index + 1, lines.get(index));
        }
        return parser.result();
    }

    /** Returns the list in the form that {@link #parse} reads. */
    public String text() {
        var text = new StringBuilder();
        for (var node : nodes) {
            text.append(node.name);
            node.links.forEach((link, address) -> text.append(" link" + link + "=" + address));
            node.management.ifPresent(address -> text.append(" " + MANAGEMENT + "=" + address));
            text.append('\n');
        }
        qdevice.ifPresent(address -> text.append(QDEVICE + "=" + address + "\n"));
        return text.toString();
    }

    /** Returns the entry of a node; empty if it keeps its addresses. */
    public Optional<Node> node(String name) {
        return nodes.stream().filter(node -> node.name.equals(name)).findFirst();
    }

    /** Returns the new management addresses by node name. */
    public SortedMap<String, InetAddress> management() {
        var addresses = new TreeMap<String, InetAddress>();
        nodes.forEach(node -> node.management.ifPresent(text -> addresses.put(node.name, InetAddress.ofLiteral(text))));
        return addresses;
    }

    private static ConfigurationException refused(String source, String problem, String remedy) {
        return new ConfigurationException(List.of(new Problem(source, 0, "", "", problem, remedy)));
    }

    private static final class Parser {
        private final String source;
        private final List<Problem> problems = new ArrayList<>();
        private final SortedMap<String, Node> nodes = new TreeMap<>();
        private final Map<String, String> cluster = new TreeMap<>();

        Parser(String source) {
            this.source = source;
        }

        void line(int line, String text) {
            var content = text.replaceFirst("#.*", "")
                    .replaceAll("\\h+", " ")
                    .replaceAll(" ?= ?", "=")
                    .strip();
            var fields = List.of(content.split(" "));
            if (content.startsWith(QDEVICE + "=")) {
                fields.forEach(field -> field(line, field, QDEVICE, cluster));
            } else if (fields.getFirst().contains("=")) {
                problem(line, fields.getFirst(), "but a line begins with the name of a node", FORM);
            } else if (!content.isEmpty()) {
                node(line, fields.getFirst(), fields.subList(1, fields.size()));
            }
        }

        void node(int line, String name, List<String> fields) {
            var values = new TreeMap<String, String>();
            fields.forEach(field -> field(line, field, NODE_KEYS, values));
            var management = Optional.ofNullable(values.remove(MANAGEMENT));
            var links = new TreeMap<>(values.entrySet().stream()
                    .collect(Collectors.toMap(
                            link -> Integer.valueOf(link.getKey().substring("link".length())), Map.Entry::getValue)));
            if (fields.isEmpty()) {
                problem(line, name, "which has no address", FORM);
            } else if (nodes.putIfAbsent(name, new Node(name, links, management)) != null) {
                problem(line, name, "which has an earlier line", "put all addresses of a node on one line");
            }
        }

        private void field(int line, String field, String keys, Map<String, String> values) {
            var parts = field.split("=", 2);
            var address = parts.length == 2 ? IpAddresses.parse(parts[1]).orElse(null) : null;
            if (parts.length < 2 || !parts[0].matches(keys)) {
                problem(
                        line,
                        field,
                        "must be link0=ADDRESS to link7=ADDRESS, or management=ADDRESS",
                        "qdevice=ADDRESS needs a line of its own");
            } else if (address == null) {
                problem(line, field, "must be a complete IP address", "omit host names, ports and prefix lengths");
            } else if (address.isAnyLocalAddress()
                    || address.isMulticastAddress()
                    || (parts[0].equals(MANAGEMENT) && (address.isLoopbackAddress() || address.isLinkLocalAddress()))) {
                problem(line, field, "must be an address at which other machines reach this one", "");
            } else if (values.putIfAbsent(parts[0], parts[1]) != null) {
                problem(line, field, "but " + parts[0] + " is given already", "remove one of them");
            }
        }

        private void problem(int line, String found, String message, String remedy) {
            problems.add(new Problem(source, line, "", found, message, remedy));
        }

        NewAddresses result() throws ConfigurationException {
            if (!problems.isEmpty()) {
                throw new ConfigurationException(problems);
            }
            if (nodes.isEmpty()) {
                throw refused(source, "lists no node", FORM);
            }
            return new NewAddresses(List.copyOf(nodes.values()), Optional.ofNullable(cluster.get(QDEVICE)));
        }
    }
}

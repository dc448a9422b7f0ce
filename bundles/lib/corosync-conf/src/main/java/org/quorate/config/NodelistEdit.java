package org.quorate.config;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.config.CorosyncConf.Section;

/**
 * A {@code corosync.conf} with a node more or less, and the next version. Whether it is good {@link ClusterConfig} says.
 *
 * <p>Votes of a machine that has not come yet are expected, and can cost the others their quorum. So a new node begins without a
 * vote, and has those that it is to get in a key of its own, which corosync passes over.
 */
public final class NodelistEdit {
    /** Votes of a node once it is a member. */
    private static final String VOTES_TO_COME = "votes_to_come";

    /** Until when a node that joins must have come, in seconds since 1970. */
    private static final String COME_BY = "come_by";

    private static final int MOST_VOTES = 0xFFFF;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,12}");
    private static final String VOTES = "quorum_votes";
    private static final String NODES = "nodelist.node";

    private NodelistEdit() {}

    /**
     * With a node that is to come.
     *
     * @param node with id 0 for the lowest that is free
     * @throws ConfigurationException if a machine cannot be called so
     */
    public static CorosyncConf with(CorosyncConf file, NodeEntry node) throws ConfigurationException {
        return with(file, node, Map.of());
    }

    /** The same with one that must have come until then. */
    public static CorosyncConf with(CorosyncConf file, NodeEntry node, Instant end) throws ConfigurationException {
        return with(file, node, Map.of(COME_BY, Long.toString(end.getEpochSecond())));
    }

    private static CorosyncConf with(CorosyncConf file, NodeEntry node, Map<String, String> more)
            throws ConfigurationException {
        if (!node.name().matches(NodeEntry.NAME)) {
            throw refused(file, node.name(), "must be " + NodeEntry.NAME_RULE);
        }
        var keys = new LinkedHashMap<String, String>();
        keys.put("name", node.name());
        keys.put("nodeid", node.nodeId() == 0 ? freeId(file) : Integer.toUnsignedString(node.nodeId()));
        keys.put(VOTES, "0");
        keys.put(VOTES_TO_COME, Integer.toString(node.votes()));
        keys.putAll(more);
        node.ringAddresses().forEach((link, address) -> keys.put("ring" + link + "_addr", address));
        var grown = file.sections("nodelist").isEmpty()
                ? file.withSection(file.root(), "nodelist", new LinkedHashMap<>())
                : FormerNames.release(file, node.name());
        return next(grown.withSection(grown.sections("nodelist").getFirst(), "node", keys));
    }

    private static String freeId(CorosyncConf file) {
        var taken = file.sections(NODES).stream()
                .flatMap(node -> node.value("nodeid").stream())
                .collect(Collectors.toSet());
        int id = 1;
        while (taken.contains(Integer.toString(id))) {
            id++;
        }
        return Integer.toString(id);
    }

    /**
     * Without a node.
     *
     * @throws ConfigurationException if there is no such node, or no other
     */
    public static CorosyncConf without(CorosyncConf file, String name) throws ConfigurationException {
        var nodes = file.sections(NODES);
        var node = node(file, name);
        if (node.isEmpty()) {
            var names = nodes.stream().map(NodelistEdit::name).collect(Collectors.joining(", "));
            throw refused(file, name, "is not a node of this cluster; its nodes are " + names);
        }
        if (nodes.size() == 1) {
            throw refused(file, name, "is the only node");
        }
        return next(file.without(node.get()));
    }

    /** Returns the next version, in which a node has no votes and expects none; the same file if that is the case already. */
    public static CorosyncConf withoutVotes(CorosyncConf file, String name) {
        var edited = without(file, name, VOTES_TO_COME);
        var voter = node(edited, name).filter(node -> !node.value(VOTES).equals(Optional.of("0")));
        if (voter.isPresent()) {
            edited = edited.with(voter.get(), VOTES, "0");
        }
        return edited == file ? file : next(edited);
    }

    /** The votes that nodes are to get when they have come, by their names. */
    public static Map<String, Integer> waiting(CorosyncConf file) {
        return numbers(file, VOTES_TO_COME, votes -> (int) Math.min(votes, MOST_VOTES));
    }

    /** When nodes are taken back that have not come, by their names. */
    public static Map<String, Instant> ends(CorosyncConf file) {
        return numbers(file, COME_BY, Instant::ofEpochSecond);
    }

    /** What is no number is passed over. */
    private static <T> Map<String, T> numbers(CorosyncConf file, String key, Function<Long, T> meaning) {
        var numbers = new TreeMap<String, T>();
        for (var node : file.sections(NODES)) {
            node.value(key)
                    .filter(text -> NUMBER.matcher(text).matches())
                    .ifPresent(text -> numbers.put(name(node), meaning.apply(Long.valueOf(text))));
        }
        return numbers;
    }

    /** With the votes of a node that has come; the same file if it waits for none. */
    public static CorosyncConf admit(CorosyncConf file, String name) {
        var votes = waiting(file).get(name);
        if (votes == null) {
            return file;
        }
        var with = file.with(node(file, name).orElseThrow(), VOTES, Integer.toString(votes));
        return next(without(without(with, name, VOTES_TO_COME), name, COME_BY));
    }

    /**
     * With a node that may come however late; the same file if it may already.
     *
     * @throws ConfigurationException if there is no such node
     */
    public static CorosyncConf withoutEnd(CorosyncConf file, String name) throws ConfigurationException {
        if (node(file, name).isEmpty()) {
            throw refused(file, name, "is not, or is no longer, a node of this cluster");
        }
        var without = without(file, name, COME_BY);
        return without == file ? file : next(without);
    }

    private static CorosyncConf without(CorosyncConf file, String name, String key) {
        var node = node(file, name).filter(section -> section.value(key).isPresent());
        return node.isPresent() ? file.without(node.get(), key) : file;
    }

    private static Optional<Section> node(CorosyncConf file, String name) {
        return file.sections(NODES).stream()
                .filter(section -> name(section).equals(name))
                .findFirst();
    }

    private static String name(Section node) {
        return node.value("name").or(() -> node.value("ring0_addr")).orElse("");
    }

    /** The same file with the next version. */
    public static CorosyncConf next(CorosyncConf file) {
        long version = file.sections("totem").stream()
                .flatMap(totem -> totem.value("config_version").stream())
                .mapToLong(Long::parseUnsignedLong)
                .max()
                .orElse(0);
        return file.with("totem.config_version", Long.toUnsignedString(version + 1));
    }

    private static ConfigurationException refused(CorosyncConf file, String name, String why) {
        return new ConfigurationException(
                List.of(new Problem(file.fileName(), 0, "nodelist.node.name", name, why, "")));
    }
}

package org.quorate.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.CorosyncConf.Section;

/**
 * The names that nodes had before they were renamed, from the key {@code former_names}, which corosync ignores. A node that was off learns
 * its new name from them. A name stops being a former one when a node takes it. Names have no domain here.
 *
 * @param currentNames the current name for each former one
 */
public record FormerNames(Map<String, String> currentNames) {
    /** Of a cluster in which no node was renamed. */
    public static final FormerNames NONE = new FormerNames(Map.of());

    private static final String KEY = "former_names";
    private static final String NODES = "nodelist.node";

    /** Copies the map, and keeps its order. */
    public FormerNames {
        currentNames = Collections.unmodifiableMap(new LinkedHashMap<>(currentNames));
    }

    /** Reads the names of all nodes. */
    public static FormerNames of(CorosyncConf file) {
        var names = new LinkedHashMap<String, String>();
        var nodes = file.sections(NODES);
        nodes.forEach(node -> listed(node).forEach(former -> names.putIfAbsent(former, name(node))));
        nodes.forEach(node -> names.remove(name(node)));
        return new FormerNames(names);
    }

    /** Returns a name without its domain. */
    public static String withoutDomain(String name) {
        return name.split("\\.", 2)[0];
    }

    /** Returns whether a node had this name and has another one now. */
    public boolean contains(String name) {
        return currentNames.containsKey(withoutDomain(name));
    }

    /** Returns the current name for a former one, and any other name unchanged. */
    public String current(String name) {
        return currentNames.getOrDefault(withoutDomain(name), name);
    }

    /**
     * Returns why another node cannot take a name yet. The file then forgets whose name it was, which an offline node may not have learned.
     *
     * @param offline the names of the configured nodes that are no members
     */
    public Optional<String> obstacleToReuse(String name, List<String> offline) {
        return contains(name) && !offline.isEmpty()
                ? Optional.of(name + " is a former name of " + current(name) + ", and may still be known as that to "
                        + String.join(", ", offline) + "; start all nodes first, or choose another name")
                : Optional.empty();
    }

    /** Returns the former names of a node, the oldest first. */
    public List<String> ofNode(String name) {
        return currentNames.keySet().stream()
                .filter(former -> current(former).equals(withoutDomain(name)))
                .toList();
    }

    /**
     * Returns the file with a node's new name, and with the same version. The name keeps its domain.
     *
     * @param addresses replace the node's link addresses that are its host name, which is about to stop resolving
     * @throws java.util.NoSuchElementException if no node has the old name
     */
    public static CorosyncConf rename(
            CorosyncConf file, String oldName, String newName, Map<Integer, String> addresses) {
        var edited = release(file, newName);
        var node = node(edited, oldName);
        var former = new ArrayList<>(listed(node));
        former.add(oldName);
        edited = edited.with(node, KEY, String.join(",", former));
        for (var link : addresses.entrySet()) {
            var key = "ring" + link.getKey() + "_addr";
            if (node.value(key)
                    .filter(value -> withoutDomain(value).equalsIgnoreCase(oldName))
                    .isPresent()) {
                edited = edited.with(node(edited, oldName), key, link.getValue());
            }
        }
        var domain = node.value("name").orElseThrow().substring(oldName.length());
        return edited.with(node(edited, oldName), "name", newName + domain);
    }

    /** Returns the file in which no node has this former name. */
    static CorosyncConf release(CorosyncConf file, String name) {
        for (var node : file.sections(NODES)) {
            var former = new ArrayList<>(listed(node));
            if (former.removeIf(name::equals)) {
                return release(
                        former.isEmpty() ? file.without(node, KEY) : file.with(node, KEY, String.join(",", former)),
                        name);
            }
        }
        return file;
    }

    private static Section node(CorosyncConf file, String name) {
        return file.sections(NODES).stream()
                .filter(node -> name(node).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String name(Section node) {
        return withoutDomain(node.value("name").orElse(""));
    }

    /** Commas separate the names, because Proxmox VE's parser ends a value at a space. */
    private static List<String> listed(Section node) {
        return name(node).isEmpty()
                ? List.of()
                : Stream.of(node.value(KEY).orElse("").split("[,\\s]+"))
                        .filter(former -> former.matches(NodeEntry.NAME))
                        .toList();
    }
}

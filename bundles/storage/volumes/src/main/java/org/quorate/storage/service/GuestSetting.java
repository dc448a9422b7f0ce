package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.pve.formats.GuestType;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** A line of a guest's configuration, in any section. It need not be valid, because an invalid line can still name a volume. */
record GuestSetting(String node, long guest, String key, String value) {
    private static final Pattern LINE = Pattern.compile("([^#:=\\s]+)\\s*[:=]\\s*(.*)");
    private static final int ATTEMPTS = 5;

    /** Reads the settings of all guests. Begins again if a configuration has just moved or was deleted. */
    static List<GuestSetting> all(ClusterTree tree) throws TreeException {
        for (int attempt = 1; ; attempt++) {
            try {
                return read(tree);
            } catch (TreeException e) {
                if (e.error() != TreeError.ENOENT || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static List<GuestSetting> read(ClusterTree tree) throws TreeException {
        var settings = new ArrayList<GuestSetting>();
        for (var node : children(tree, "nodes")) {
            for (var directory : List.of("nodes/" + node + "/qemu-server", "nodes/" + node + "/lxc")) {
                for (var file : children(tree, directory)) {
                    if (file.matches("[0-9]{1,18}\\.conf")) {
                        settings.addAll(parse(
                                node, Long.parseLong(file.replace(".conf", "")), tree.content(directory + "/" + file)));
                    }
                }
            }
        }
        return settings;
    }

    /** Reads the settings of one guest; empty unless it belongs to the node. */
    static List<GuestSetting> of(ClusterTree tree, String node, long guest) throws TreeException {
        var settings = new ArrayList<GuestSetting>();
        for (var type : GuestType.values()) {
            settings.addAll(parse(node, guest, tree.contentOrEmpty(type.path(node, guest))));
        }
        return settings;
    }

    private static List<GuestSetting> parse(String node, long guest, byte[] content) {
        return new String(content, UTF_8)
                .lines()
                .map(line -> LINE.matcher(line.strip()))
                .filter(line -> line.matches())
                .map(line -> new GuestSetting(node, guest, line.group(1), line.group(2)))
                .toList();
    }

    /** Returns whether the drive states that all nodes see its volume, whatever its storage says. */
    boolean isShared() {
        return Stream.of(value.split(",")).anyMatch(option -> option.strip().matches("(?i)shared=(1|on|yes|true)"));
    }

    private static List<String> children(ClusterTree tree, String path) throws TreeException {
        try {
            return tree.list(tree.entry(path).inode()).stream()
                    .map(TreeEntry::name)
                    .toList();
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT || e.error() == TreeError.ENOTDIR) {
                return List.of();
            }
            throw e;
        }
    }

    /** Returns the parts of the value that can be a volume ID or a path. */
    List<String> names() {
        return Stream.concat(Stream.of(value.split(",")), Stream.of(value).filter(whole -> whole.startsWith("/")))
                .map(part -> part.strip().replaceFirst("^[a-z_]+=", ""))
                .toList();
    }

    String label() {
        return "guest " + guest + " (" + key + ")";
    }
}

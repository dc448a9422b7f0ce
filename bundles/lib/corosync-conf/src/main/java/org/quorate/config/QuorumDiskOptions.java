package org.quorate.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The section {@code quorum.device.disk}.
 *
 * @param votes whether {@code model: disk} is set; without it, the nodes only verify that they share the disk
 * @param device the path; if absent, the disk is found by its label
 * @param id identifies one formatting of the disk
 * @param timeoutMillis the lease of the vote, and the silence after which a node counts as failed
 * @param syncTimeoutMillis how long a partition waits for the others to report their membership
 * @param startAlone whether a node may get the vote before it has seen the other nodes use the same disk
 * @param slots the slot of each node, by node id
 * @param line the line that names the disk
 */
public record QuorumDiskOptions(
        boolean votes,
        Optional<String> device,
        Optional<String> label,
        Optional<String> id,
        int timeoutMillis,
        int syncTimeoutMillis,
        boolean startAlone,
        Map<Integer, Integer> slots,
        int line) {
    /** The value of {@code quorum.device.model}. */
    public static final String MODEL = "disk";

    /** The path of the section. */
    public static final String SECTION = "quorum.device.disk";

    /** The highest slot number; the lowest is 1. */
    public static final int MAX_SLOT = 32;

    /** The syntax of a label. */
    public static final String LABEL = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    private static final int MIN_TIMEOUT_MILLIS = 1000;
    private static final int MAX_TIMEOUT_MILLIS = 600_000;
    private static final Pattern SLOT_KEY = Pattern.compile("slot_[1-9][0-9]{0,9}");

    /** Copies the slots. */
    public QuorumDiskOptions {
        slots = Map.copyOf(slots);
    }

    /** Returns the options of a configuration, or empty if it has no quorum disk. */
    public static Optional<QuorumDiskOptions> of(ClusterConfig cluster) {
        return read(
                cluster.document(),
                cluster.nodes(),
                new Findings(cluster.document().fileName()));
    }

    static Optional<QuorumDiskOptions> read(CorosyncConf document, List<NodeEntry> nodes, Findings findings) {
        var device = new Keys("quorum.device", document.sections("quorum.device"), findings);
        var disk = new Keys(SECTION, document.sections(SECTION), findings);
        var model = device.text("model");
        boolean votes = model.equals(Optional.of(MODEL));
        if (!votes && (model.isPresent() || disk.line() == 0)) {
            if (disk.line() != 0) {
                device.warning(
                        "model", "so the section disk has no effect", "set \"model: disk\", or remove the section");
            }
            return Optional.empty();
        }
        if (votes && !device.text("votes").equals(Optional.of("1"))) {
            // With more, nodes that do not know this model could form a second majority.
            device.problem("votes", "must be 1 for a quorum disk", "set \"votes: 1\"");
        }
        if (nodes.size() < 2) {
            device.problem(
                    "model",
                    "needs a nodelist with at least two nodes",
                    "add a node, or first run 'pvecm qdisk remove'");
        }
        if (!disk.has("device") && !disk.has("label")) {
            device.problem("model", "needs a device or a label", "add \"disk { device: PATH }\"");
        }
        disk.warnOfRepeated();
        disk.check("device", path -> path.startsWith("/"), "must be an absolute path");
        disk.check(
                "label",
                label -> label.matches(LABEL),
                "must be 1 to 64 letters, digits, dots, hyphens or underscores");
        disk.check(
                "id",
                id -> id.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"),
                "must be the UUID that 'pvecm qdisk setup' wrote");
        int timeout = device.numberOrDefault(
                        "timeout",
                        MIN_TIMEOUT_MILLIS,
                        MAX_TIMEOUT_MILLIS,
                        MIN_TIMEOUT_MILLIS + " to " + MAX_TIMEOUT_MILLIS + " milliseconds for a quorum disk")
                .orElse(10_000);
        return Optional.of(new QuorumDiskOptions(
                votes,
                disk.text("device"),
                disk.text("label"),
                disk.text("id"),
                timeout,
                device.text("sync_timeout")
                        .filter(value -> value.matches("[1-9][0-9]{0,8}"))
                        .map(Integer::parseInt)
                        .orElse(30_000),
                disk.yes("start_alone", false),
                slots(disk, nodes),
                disk.line(disk.has("device") ? "device" : "label")));
    }

    private static String slotKey(NodeEntry node) {
        return "slot_" + Integer.toUnsignedString(node.nodeId());
    }

    private static Map<Integer, Integer> slots(Keys disk, List<NodeEntry> nodes) {
        var slots = new HashMap<Integer, Integer>();
        var owners = new HashMap<Integer, String>();
        for (var node : nodes) {
            var key = slotKey(node);
            int slot = disk.has(key) ? disk.number(key, 1, MAX_SLOT).orElse(0) : node.nodeId();
            if (slot < 1 || slot > MAX_SLOT) {
                if (!disk.has(key)) {
                    disk.problem(
                            key,
                            "is required, because the node id is above " + MAX_SLOT,
                            "set it to a free slot from 1 to " + MAX_SLOT);
                }
                continue;
            }
            var owner = owners.putIfAbsent(slot, key);
            if (owner != null) {
                var other = disk.has(key) ? owner : key;
                disk.problem(
                        disk.has(key) ? key : owner,
                        "overlaps the slot of node " + other.substring("slot_".length()),
                        "choose a free slot from 1 to " + MAX_SLOT);
            }
            slots.put(node.nodeId(), slot);
        }
        for (var entry : disk.entries()) {
            if (!List.of("device", "label", "id", "start_alone").contains(entry.key())
                    && !SLOT_KEY.matcher(entry.key()).matches()) {
                disk.problem(entry.key(), "is an unknown key", "use device, label, id, start_alone or slot_NODEID");
            } else if (SLOT_KEY.matcher(entry.key()).matches()
                    && nodes.stream().noneMatch(node -> entry.key().equals(slotKey(node)))) {
                disk.warning(entry.key(), "belongs to no node", "correct the node id, or remove the line");
            }
        }
        return slots;
    }
}

package org.quorate.guest.qemu.migration;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.config.Firmware;
import org.quorate.guest.qemu.replication.Overlays;

/** A node of QEMU's block graph, as {@code query-named-block-nodes} describes it. */
record BlockNode(JsonObject description) {
    /** Returns the node that a drive's device uses. The flash uses only the start of an EFI disk, through a node of its own. */
    static BlockNode ofDevice(Qmp qmp, String key) throws IOException, InterruptedException {
        var flash = key.equals(Firmware.KEY) ? find(qmp, "flash-vars") : Optional.<BlockNode>empty();
        return flash.isPresent() ? flash.get() : get(qmp, Machines.blockNode(key));
    }

    /** Returns the arguments of {@code blockdev-add} that open a drive's volume again, so that zeros occupy no space. */
    static Map<String, ?> reopen(Qmp qmp, String key, String name) throws IOException, InterruptedException {
        var file = get(qmp, "file-" + key).description();
        var format = get(qmp, Machines.blockNode(key)).description().getString("drv");
        var options = new HashMap<String, Object>(Map.of("driver", format, "node-name", name, "discard", "unmap"));
        options.put("cache", Map.of("direct", file.getJsonObject("cache").getBoolean("direct")));
        options.put(
                "file",
                Map.of(
                        "driver",
                        file.getString("drv"),
                        "filename",
                        file.getJsonObject("image").getString("filename")));
        if (!format.equals("raw")) {
            options.put("backing", JsonValue.NULL);
        }
        return options;
    }

    String name() {
        return description.getString("node-name");
    }

    long bytes() {
        return description.getJsonObject("image").getJsonNumber("virtual-size").longValueExact();
    }

    private static BlockNode get(Qmp qmp, String name) throws IOException, InterruptedException {
        return find(qmp, name)
                .orElseThrow(() -> new IOException(
                        "QEMU has no block node " + name + "; restart the VM, so that it matches its configuration"));
    }

    private static Optional<BlockNode> find(Qmp qmp, String name) throws IOException, InterruptedException {
        return Overlays.nodes(qmp).stream()
                .map(BlockNode::new)
                .filter(node -> node.name().equals(name))
                .findFirst();
    }
}

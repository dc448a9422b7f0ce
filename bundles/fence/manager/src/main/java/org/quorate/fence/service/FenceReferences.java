package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.config.FenceConfig;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Renames a node in the configuration and the state of fencing. The record of its last fence keeps the old name, because a newer file would
 * count as a new fence.
 */
@Component
public final class FenceReferences implements NodeReferences {
    private static final Pattern LINE = Pattern.compile("(?m)^(\\uFEFF?\\h*(?:connect|device)\\h+)(\\S+)([^#\\r\\n]*)");

    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public FenceReferences(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) throws TreeException {
        for (var path : List.of(FenceConfig.PATH, FenceConfig.PATH + ".new")) {
            changes.edit(path, text -> renamed(text, rename));
        }
        for (var agent : agentsBoundToName(new String(tree.contentOrEmpty(FenceConfig.PATH), UTF_8), rename)) {
            changes.obstacle(
                    FenceConfig.PATH + " fences " + rename.oldName() + " with " + agent
                            + ", whose disk knows the node by that name; remove that line, and set the device up again afterwards");
        }
        var files = tree.snapshot();
        var miswired = MiswiredDevices.DIRECTORY + "/" + rename.oldName() + "@";
        for (var file : files.files(MiswiredDevices.DIRECTORY)) {
            if (file.path().startsWith(miswired)) {
                var device = file.path().substring(miswired.length());
                changes.move(file.path(), MiswiredDevices.DIRECTORY + "/" + rename.newName() + "@" + device);
            }
        }
        var unfenced = Unfencing.FOLDER + "/" + rename.oldName();
        changes.move(unfenced, Unfencing.FOLDER + "/" + rename.newName());
        long admitted = files.file(unfenced).map(file -> file.version()).orElse(0L);
        boolean cutOff = new ProofFiles(tree)
                .read().stream()
                        .anyMatch(proof -> proof.node().equals(rename.oldName())
                                && proof.evidence() == FenceEvidence.FABRIC
                                && proof.version() >= admitted);
        if (cutOff) {
            changes.obstacle("a fence device has cut " + rename.oldName()
                    + " off, and it would unfence itself under another name; reboot it, or run 'quorate fence on "
                    + rename.oldName() + "' there");
        }
    }

    /** The sbd daemon reads the slot of the name with which it started, and fence_scsi derives the registered key from the name. */
    static List<String> agentsBoundToName(String text, NodeRename rename) {
        var agents = FenceConfig.agents(text);
        return LINE.matcher(text)
                .results()
                .filter(line -> !renamed(line.group(), rename).equals(line.group()))
                .map(line -> agents.getOrDefault(line.group(2), ""))
                .filter(List.of("fence_sbd", "fence_scsi")::contains)
                .toList();
    }

    /** A plug is the label of an outlet or a virtual machine, and stays. Only SBD addresses a node by its host name there. */
    static String renamed(String text, NodeRename rename) {
        var agents = FenceConfig.agents(text);
        return LINE.matcher(text).replaceAll(line -> {
            boolean sbd = agents.getOrDefault(line.group(2), "").equals("fence_sbd_native");
            var key = "\\h(?:node|nodename" + (sbd ? "|plug|port" : "") + ")=[\"']?";
            return Matcher.quoteReplacement(
                    line.group(1) + line.group(2) + rename.replaceBetween(line.group(3), key, "[\"'\\s]|$"));
        });
    }
}

package org.quorate.rename.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The references in the files of Proxmox VE's formats. Each edit changes only the name, and works on a file with errors too. */
@Component
public final class ConfigurationFiles implements NodeReferences {
    /** The keys that list nodes, by file. */
    private static final Map<String, String> LISTS = new TreeMap<>(Map.of(
            "storage.cfg", "nodes",
            "replication.cfg", "target source",
            "jobs.cfg", "node",
            "ha/groups.cfg", "nodes",
            "ha/rules.cfg", "nodes",
            "ha/rules.last-valid", "nodes",
            "sdn/zones.cfg", "nodes exitnodes exitnodes-primary",
            "sdn/controllers.cfg", "node nodes"));

    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public ConfigurationFiles(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) throws TreeException {
        LISTS.forEach((path, keys) -> changes.edit(path, text -> rename.replaceInSections(text, keys.split(" "))));
        for (var kind : List.of("directory", "pci", "usb")) {
            edit(rename, changes, "mapping/" + kind + ".cfg", "^\\h+map\\h+(?:\\S*,)?node=", "[,\\s]|$");
        }
        edit(rename, changes, "vzdump.cron", "^[^#\\n]*\\h--?node[\\h=]+['\"]?", "['\"\\s]|$");
        edit(rename, changes, "user.cfg", "^\\h*acl:[^:\\n]*:(?:[^:\\n]*[,;\\h])?/nodes/", "[/,;:\\h]");
        edit(rename, changes, "notifications.cfg", "^\\h+match-field\\h+(?:exact:)?hostname=(?:\\S*,)?", "[,\\s]|$");
        edit(rename, changes, "priv/authorized_keys", "\\hroot@", "\\h*$");
        for (var path : List.of("priv/known_hosts", hostKeys(rename.oldName()), hostKeys(rename.newName()))) {
            edit(rename, changes, path, "^(?:\\S*,)?", "[,\\h]");
        }
        findObstacles(rename.oldName(), changes);
    }

    private static String hostKeys(String node) {
        return "nodes/" + node + "/ssh_known_hosts";
    }

    private static void edit(NodeRename rename, RenameChanges changes, String path, String before, String after) {
        changes.edit(path, text -> rename.replaceBetween(text, before, after));
    }

    private void findObstacles(String node, RenameChanges changes) throws TreeException {
        var name = Pattern.quote(node);
        if (matches(
                "ceph.conf", "\\[(mon|mgr|mds|client\\.radosgw)\\." + name + "\\]|host\\h*=\\h*" + name + "\\h*$")) {
            changes.obstacle("ceph.conf has a daemon on " + node
                    + ", and Ceph knows it by that name; remove the node's Ceph daemons first");
        }
        if (matches("sdn/fabrics.cfg", "\\w+_node:\\h*\\S+_" + name + "\\h*$")) {
            changes.obstacle(
                    "sdn/fabrics.cfg has " + node + " in the ID of an entry; remove the node from its fabrics first");
        }
        if (matches("ha/resources.cfg", "nodes\\h+(.*[\\h,;])?" + name + "([\\h,;]|$)")) {
            changes.obstacle("a service in ha/resources.cfg has " + node
                    + " in its option 'nodes', and a change would restart it; remove the node from that option first");
        }
        for (var guest : ClusterView.of(tree).guests().all()) {
            var lock = guest.lines().properties().getOrDefault("lock", "");
            if (lock.equals("migrate") || guest.node().equals(node) && !lock.isEmpty() && !lock.equals("suspended")) {
                changes.obstacle("guest " + guest.id() + " is locked (" + lock + "); wait for its task, or unlock it");
            }
        }
    }

    private boolean matches(String path, String line) throws TreeException {
        return Pattern.compile("(?m)^\\h*(?:" + line + ")")
                .matcher(new String(tree.contentOrEmpty(path), ISO_8859_1))
                .find();
    }
}

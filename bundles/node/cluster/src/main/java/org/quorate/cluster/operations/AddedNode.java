package org.quorate.cluster.operations;

import org.quorate.config.NodeEntry;

/**
 * {@code pvecm addnode}: what the new node starts with.
 *
 * @param configVersion of the configuration in which it is
 * @param configuration the whole {@code corosync.conf}
 */
public record AddedNode(NodeEntry node, long configVersion, String configuration) {
    String text() {
        return node.name() + " is node " + Integer.toUnsignedString(node.nodeId()) + " in version " + configVersion
                + " of the configuration, and its votes count once it has joined.\n"
                + "Copy etc/corosync.conf, and etc/authkey if it exists, from this node's home directory to the new node's,"
                + " and start it.\n";
    }
}

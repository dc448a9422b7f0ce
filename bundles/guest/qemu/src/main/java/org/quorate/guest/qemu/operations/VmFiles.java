package org.quorate.guest.qemu.operations;

import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Vmid;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads the configurations of this node's VMs. */
record VmFiles(ClusterTree tree, String node) {
    /** The ACL path of a VM. */
    static final String VM = "/vms/{vmid}";

    String path(Vmid vmid) {
        return GuestType.QEMU.path(node, vmid.value());
    }

    /** Returns a VM's file, or refuses the call if this node has none. */
    GuestEditor read(Vmid vmid) throws TreeException {
        if (!tree.has(path(vmid))) {
            throw OperationException.notFound("Configuration file '" + path(vmid) + "'");
        }
        return new GuestEditor(path(vmid), GuestType.QEMU, tree.content(path(vmid)));
    }
}

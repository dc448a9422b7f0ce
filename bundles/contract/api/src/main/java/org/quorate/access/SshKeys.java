package org.quorate.access;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** Manages the SSH keys with which the nodes authenticate each other. An OSGi service; thread safe. */
@ProviderType
public interface SshKeys {
    /**
     * Publishes this node's user keys in {@code priv/authorized_keys} and its host keys in
     * {@code nodes/NAME/ssh_known_hosts}.
     *
     * @param users {@code authorized_keys} lines, see sshd(8). Keys that are already listed are skipped. The others get
     *     the comment {@code root@NAME}, which identifies them later
     * @param hosts host keys: type, key and an optional comment
     * @return the number of added lines
     * @throws AccessRefusedException if a line is not a key, or the cluster file system is not writable; nothing is
     *     changed
     */
    int publish(List<String> users, List<String> hosts) throws AccessRefusedException, InterruptedException;

    /**
     * Removes the keys of a permanently removed node from {@code priv/authorized_keys}: the lines that end with
     * {@code @NAME}.
     *
     * @param node node name
     * @return the number of removed lines
     * @throws AccessRefusedException if the cluster file system is not writable
     */
    int withdraw(String node) throws AccessRefusedException, InterruptedException;
}

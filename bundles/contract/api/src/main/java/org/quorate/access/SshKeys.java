package org.quorate.access;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** Keys by which the machines of the cluster know each other over SSH. A service; thread safe. */
@ProviderType
public interface SshKeys {
    /**
     * Publishes those of this machine: who may come in with {@code priv/authorized_keys}, and how it is known itself in
     * {@code nodes/NAME/ssh_known_hosts}.
     *
     * @param users lines of {@code authorized_keys}, see sshd(8); those whose key is there are left out. The comment of the
     *     others becomes {@code root@NAME}, by which they are found again
     * @param hosts public keys of the machine: type, key and perhaps a comment
     * @return how many lines were new
     * @throws AccessRefusedException if a line is no key, or the tree takes no changes; nothing was changed then
     */
    int publish(List<String> users, List<String> hosts) throws AccessRefusedException, InterruptedException;

    /**
     * Takes those of a machine that is gone for good out of {@code priv/authorized_keys}: the lines that end with {@code @NAME}.
     *
     * @param node its name
     * @return how many lines there were
     * @throws AccessRefusedException if the tree takes no changes
     */
    int withdraw(String node) throws AccessRefusedException, InterruptedException;
}

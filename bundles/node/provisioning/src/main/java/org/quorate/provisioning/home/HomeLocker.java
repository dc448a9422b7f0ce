package org.quorate.provisioning.home;

import java.io.Closeable;
import org.quorate.provisioning.ProvisioningException;

/** Gives exclusive access to a home directory. The launcher implements it with the lock that a running node holds. */
@FunctionalInterface
public interface HomeLocker {
    /**
     * Creates missing directories and takes the lock; closing the result releases it.
     *
     * @throws ProvisioningException if another process holds the lock, or the home is not writable
     */
    Closeable lock() throws ProvisioningException;
}

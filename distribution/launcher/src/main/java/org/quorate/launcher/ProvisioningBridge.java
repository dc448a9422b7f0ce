package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.GuestStaging;
import org.quorate.provisioning.home.HomeDatabase;
import org.quorate.provisioning.home.HomeLocker;
import org.quorate.provisioning.home.JoinTransaction;
import org.quorate.provisioning.home.LeaveTransaction;

/** Connects the provisioning library to the launcher's home lock and exception type. */
public final class ProvisioningBridge {
    private ProvisioningBridge() {}

    /** Returns a locker that creates the directories of a home and takes the lock that a running node holds. */
    public static HomeLocker locker(Path home) {
        return () -> {
            try {
                var directories = new HomeDirectories(home);
                directories.create();
                return HomeLock.take(directories)::close;
            } catch (StartException e) {
                throw translate(e);
            }
        };
    }

    /** Finishes an interrupted restore or leave, and finishes or rolls back an interrupted join. */
    static void recover(Path home) throws StartException {
        new HomeReplacement(home).recover();
        try {
            new LeaveTransaction(home).complete(locker(home));
            new JoinTransaction(home).complete(locker(home));
        } catch (ProvisioningException e) {
            throw translate(e);
        }
    }

    /** Restores the files from before a join that the cluster never admitted, and returns whether it did. */
    static boolean rollBackJoin(Path home) throws StartException {
        try {
            return new JoinTransaction(home).rollBackIfNotAdmitted(locker(home));
        } catch (ProvisioningException e) {
            throw translate(e);
        }
    }

    /** Updates the guests that are staged for a join below Proxmox VE. */
    static void refreshStagedGuests(Path home) throws IOException {
        new GuestStaging(home).refresh();
    }

    /** Returns whether the stored cluster file system contains a path. */
    static boolean isStored(Path home, String path) throws StartException {
        try {
            return HomeDatabase.of(home).find(path) != null;
        } catch (ProvisioningException e) {
            throw translate(e);
        }
    }

    /** Returns a file of the stored cluster file system; no bytes if it does not exist. */
    static byte[] storedContent(Path home, String path) throws StartException {
        try {
            var entry = HomeDatabase.of(home).find(path);
            return entry == null ? new byte[0] : entry.content();
        } catch (ProvisioningException e) {
            throw translate(e);
        }
    }

    /** Converts the exception, keeping its lines and exit code. */
    public static StartException translate(ProvisioningException e) {
        return new StartException(e.exitCode(), e.lines());
    }

    /** Converts the exception, keeping its lines and exit code. */
    public static ProvisioningException translate(StartException e) {
        return new ProvisioningException(e.exitCode(), e.lines());
    }
}

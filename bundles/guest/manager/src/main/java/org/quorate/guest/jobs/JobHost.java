package org.quorate.guest.jobs;

import java.util.Map;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;

/** What the jobs need from the guest manager and the cluster. */
public interface JobHost {
    /** The work of a task. */
    interface Work {
        void run(Consumer<String> log) throws GuestException, InterruptedException;
    }

    /** Reports that another operation, such as a start by HA, has cancelled a guest's backup. */
    final class CancelledException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** Starts a task of the type {@code vzdump}, and returns at once. */
    void startTask(Work work) throws GuestException;

    /** Backs up and prunes one guest on the calling thread, with the parameters of {@code vzdump}. Does not record the outcome. */
    void backUp(long guest, Map<String, String> parameters, Consumer<String> log)
            throws GuestException, CancelledException, InterruptedException;

    /** Returns whether a guest is yet to be started after the boot, which its backup would prevent. */
    boolean awaitsStart(long guest);

    /** Returns whether a guest has the lock of a migration. */
    boolean isMigrating(long guest);

    /** Returns whether a node is in the membership. */
    boolean isOnline(String node);

    /** Returns whether another program runs the jobs of a node, as Proxmox VE does. */
    boolean leavesJobsToOthers(String node);
}

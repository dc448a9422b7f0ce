package org.quorate.fence;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Changes and examines the fence configuration without changing the power state of a node. An OSGi service; thread safe.
 *
 * <p>A change is staged in {@code ha/fence.cfg.new}. A {@code revision} identifies the state of that file and of {@code ha/fence.cfg}
 * together. If a caller passes one, the call is refused when either file has changed since.
 */
@ProviderType
public interface FenceAdministration {
    /**
     * The text that an editor starts from: the staged file, or else the active one.
     *
     * @param content includes any passwords that the file contains
     */
    record Draft(String content, String revision) {}

    /**
     * The devices of the staged file, or else of the active one.
     *
     * @param problem why the file cannot be parsed, in which case there are no devices; otherwise empty
     */
    record DraftDevices(List<FenceDevice> devices, String revision, String problem) {
        /** Copies the devices. */
        public DraftDevices {
            devices = List.copyOf(devices);
        }
    }

    /** Returns the lines of {@code ha/fence.cfg}, with secrets and comments masked. */
    List<String> configuration() throws FenceRefusedException, InterruptedException;

    /** Returns the text to edit, <em>without</em> masking secrets. */
    Draft draft() throws FenceRefusedException;

    /** Returns the devices that {@link #edit} applies to. */
    DraftDevices devices() throws FenceRefusedException, InterruptedException;

    /**
     * Stages an edit, and returns what {@link #pending} returns. Comments and other lines are kept. Secret parameters are staged apart
     * from the file, and the commit stores them below {@code priv/fence}.
     *
     * @throws FenceRefusedException if the file cannot be parsed, or the edit names something that does not exist
     */
    FenceChange edit(FenceEdit edit, Optional<String> revision) throws FenceRefusedException, InterruptedException;

    /** Replaces the staged file, even with invalid content, and returns what {@link #pending} returns. */
    FenceChange stage(String content, Optional<String> revision) throws FenceRefusedException, InterruptedException;

    /**
     * Compares and validates the staged file.
     *
     * @param test whether to query the status of its devices as well, which may take a level's timeout for each
     */
    FenceChange pending(boolean test) throws FenceRefusedException, InterruptedException;

    /**
     * Validates and tests the staged file, replaces {@code ha/fence.cfg} with it atomically, and removes it.
     *
     * @param force whether a failed status query is only a warning; an invalid file is always refused
     * @throws FenceRefusedException if there is a problem or a file changed meanwhile
     */
    FenceChange commit(Optional<String> revision, boolean force, String user)
            throws FenceRefusedException, InterruptedException;

    /**
     * Removes the staged file and the staged secrets.
     *
     * @throws FenceRefusedException if there is none
     */
    void discard(Optional<String> revision) throws FenceRefusedException, InterruptedException;

    /**
     * Queries the devices of a node, and returns what would happen if the node failed now.
     *
     * @throws FenceRefusedException if the node is unknown or {@code ha/fence.cfg} is invalid
     */
    FencePlan dryRun(String node) throws FenceRefusedException, InterruptedException;

    /** Returns the state of the limit on fence actions. */
    FenceLimit limit();

    /** Clears the count of recent fence actions, so that fencing continues. */
    FenceLimit resume(String user) throws FenceRefusedException, InterruptedException;
}

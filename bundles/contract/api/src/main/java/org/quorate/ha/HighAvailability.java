package org.quorate.ha;

import java.util.Map;
import java.util.SortedMap;
import org.osgi.annotation.versioning.ProviderType;

/** Keeps services running. */
@ProviderType
public interface HighAvailability {
    /** How it is with all services; answers at once, also without quorum. */
    HaStatus status();

    /** What is written in {@code ha/resources.cfg}: keys and values of each service. */
    SortedMap<String, SortedMap<String, String>> configuration();

    /**
     * Adds a service to the file, or changes what is written of it.
     *
     * @param service its id
     * @param values by key; an empty one takes the key out
     * @param isNew whether the service must not be there, or must
     * @throws HaRefusedException if the file would be wrong then, or cannot be changed
     */
    void configure(String service, Map<String, String> values, boolean isNew)
            throws HaRefusedException, InterruptedException;

    /**
     * Takes a service out of the file, whereupon it is stopped.
     *
     * @throws HaRefusedException if it is not there, or the file cannot be changed
     */
    void remove(String service) throws HaRefusedException, InterruptedException;

    /**
     * Has a service stopped where it is, and started on another node. Returns when the master is asked.
     *
     * @param service its id
     * @throws HaRefusedException if it may not run there, or there is no quorum
     */
    void relocate(String service, String node) throws HaRefusedException, InterruptedException;

    /**
     * Takes all services from a node, or lets it have some again: those that it had come back. Returns when the master is asked.
     *
     * @throws HaRefusedException if there is no such node, or no quorum
     */
    void maintenance(String node, boolean begins) throws HaRefusedException, InterruptedException;

    /**
     * Takes over the services of the cluster from which this node was separated. HA is suspended until then. The caller must have
     * ensured that the old cluster no longer runs any service that is still configured here.
     *
     * @throws HaRefusedException if HA is not suspended, or there is no quorum
     */
    default void adopt() throws HaRefusedException, InterruptedException {
        throw new HaRefusedException("this high availability provider cannot adopt services");
    }
}

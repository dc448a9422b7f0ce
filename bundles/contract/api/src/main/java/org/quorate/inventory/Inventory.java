package org.quorate.inventory;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/** Lists the resources that are configured in the cluster file system. This service is thread safe and does not need quorum. */
@ProviderType
public interface Inventory {
    /**
     * Lists the guests on which the caller has {@code VM.Audit}, in ascending order of their IDs.
     *
     * @throws IllegalStateException if the guest list cannot be read
     */
    List<Guest> guests(Caller caller);

    /** Lists those {@link #guests} that belong to a node. */
    default List<Guest> guestsOn(String node, Caller caller) {
        return guests(caller).stream()
                .filter(guest -> guest.node().equals(node))
                .toList();
    }

    /**
     * Returns one guest, without checking privileges.
     *
     * @throws IllegalStateException if the guest list cannot be read
     */
    Optional<Guest> guest(long id);

    /**
     * Returns the IDs of all guests.
     *
     * @throws IllegalStateException if the guest list cannot be read
     */
    Set<Long> guestIds();

    /** Lists each storage on which the caller has {@code Datastore.Audit}, once for each of its nodes. */
    List<Storage> storages(Caller caller);

    /** Lists each zone on which the caller has {@code SDN.Audit}, once for each of its nodes. */
    List<Zone> zones(Caller caller);

    /** Lists the names of the pools on which the caller has {@code Pool.Audit}. */
    List<String> pools(Caller caller);

    /** Returns the state of a node in the HA manager; empty if the manager does not know the node. */
    Optional<String> haState(String node);
}

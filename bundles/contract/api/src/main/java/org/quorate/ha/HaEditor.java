package org.quorate.ha;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads and changes the configuration files of HA. A change preserves the other lines, and blocks until it is acknowledged. It is refused if
 * it adds a problem to the configuration, or if the file cannot be written. An id has the form {@code TYPE:NAME}. Thread safe.
 */
@ProviderType
public interface HaEditor {
    /** Returns the sections of a file in their order, including invalid ones. */
    List<HaSection> sections(HaFile file);

    /** Adds a section that must not exist yet. */
    void create(HaFile file, String id, Map<String, String> values) throws HaRefusedException, InterruptedException;

    /**
     * Changes a section that must exist.
     *
     * @param values new values by key; an empty value removes the key
     * @param digest the digest that the file must have; empty accepts any
     */
    void update(HaFile file, String id, Map<String, String> values, Optional<String> digest)
            throws HaRefusedException, InterruptedException;

    /** Removes a section that must exist. A removed service is stopped. A group that has services cannot be removed. */
    void remove(HaFile file, String id) throws HaRefusedException, InterruptedException;

    /** Removes a service, then removes it from the rules. A rule that is left with too few services is removed too. */
    void purge(String service) throws HaRefusedException, InterruptedException;
}

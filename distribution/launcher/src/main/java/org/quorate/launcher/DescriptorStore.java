package org.quorate.launcher;

import java.util.OptionalInt;

/** Keeps descriptors open for the next process of this node. */
interface DescriptorStore {
    /** Returns a descriptor that the previous process has stored, once. The caller owns it. */
    OptionalInt inherited(String name);

    /** Stores a duplicate of a descriptor. */
    void put(String name, int descriptor);

    /** Closes the stored duplicate. */
    void remove(String name);
}

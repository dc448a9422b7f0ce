package org.quorate.tree;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Computes the new content of a file for {@link ClusterTree#update}.
 *
 * @param <E> the exception with which the edit rejects the update
 */
@ConsumerType
@FunctionalInterface
public interface FileEdit<E extends Exception> {
    /**
     * Returns the new content. Runs on the thread that called {@code update}, possibly more than once, so it should have no side effects.
     *
     * @param current a copy of the content; empty if the file does not exist
     */
    byte[] apply(byte[] current) throws E;
}

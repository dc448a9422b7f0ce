package org.quorate.spi.history;

/**
 * Which of its states a tree is in. Not the tree: steps are kept until they are written, and each tree has parts that no
 * other has.
 *
 * @param version raised by one with each change
 * @param writer node id of who made the last change, unsigned
 * @param timeSeconds of the last change, since the epoch, unsigned
 */
public record TreeVersion(long version, int writer, int timeSeconds) {}

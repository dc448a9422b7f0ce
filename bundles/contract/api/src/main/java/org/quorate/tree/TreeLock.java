package org.quorate.tree;

import java.time.Duration;

/**
 * The state of a cluster-wide lock, which is a directory below {@code priv/lock}.
 *
 * @param name the name of the directory
 * @param holder the id of the node that created it, unsigned
 * @param age the time since this node saw it created or last refreshed, by this node's clock
 * @param expired whether another caller may request its removal
 */
public record TreeLock(String name, int holder, Duration age, boolean expired) {}

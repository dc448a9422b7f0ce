/**
 * Keeps the history of the tree in an SQLite file of its own.
 *
 * <p>The apply thread leaves each step in a {@link org.quorate.history.service.Backlog}; the recorder's own thread commits
 * all that waits once a second. Every version is whole: a state says what an entry was from one step on, so a tree of the past
 * is the newest state of each path up to there. Readers have a connection of their own, and wait for nobody but each other.
 */
@NullMarked
package org.quorate.history.service;

import org.jspecify.annotations.NullMarked;

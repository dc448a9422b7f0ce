package org.quorate.conditions.election;

/**
 * A term as the cluster file system stores it. Only one node can create the term with a given number.
 *
 * @param owner the id of the node that created the term
 * @param released whether the owner has declared that no singleton of this or an earlier term runs any more
 */
public record Term(long number, int owner, boolean released) {}

/**
 * {@code quorate export} and {@code quorate import}: a tree between a node, a {@code config.db} and a folder.
 *
 * <p>A tree is read from the file of its node, whether that runs or not. What is to be imported is first applied to the tree in
 * memory, by the rules that all nodes share; only if all of it can be made is anything written: in one transaction to the file
 * of a node that is stopped, or as changes of the cluster by one that runs.
 */
@NullMarked
package org.quorate.cli.transfer;

import org.jspecify.annotations.NullMarked;

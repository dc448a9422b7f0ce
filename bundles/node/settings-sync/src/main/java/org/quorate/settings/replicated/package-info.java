/**
 * Settings of bundles from files of the tree that all nodes share, as configurations of Config Admin on each node.
 *
 * <p>A file can set only what the node's own settings allow. What a node has by itself is kept beside, so that the removal of
 * a file brings it back. A file that is bad changes nothing. All work is that of one thread, which looks at the newest state.
 */
@NullMarked
package org.quorate.settings.replicated;

import org.jspecify.annotations.NullMarked;

/** The command tree: {@code quorate NOUN VERB} runs the shell command {@code NOUN:VERB} on the local node. */
@NullMarked
package org.quorate.cli.tree;

import org.jspecify.annotations.NullMarked;

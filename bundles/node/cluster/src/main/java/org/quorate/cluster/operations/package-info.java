/** The routes and commands that manage the cluster itself. */
@NullMarked
package org.quorate.cluster.operations;

import org.jspecify.annotations.NullMarked;

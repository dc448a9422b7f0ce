/** The routes and commands of the cluster file system. */
@NullMarked
package org.quorate.clusterfs.operations;

import org.jspecify.annotations.NullMarked;

/** Connects the rollout core to the cluster file system, a process group and the local plugins. */
@NullMarked
package org.quorate.plugins.cluster;

import org.jspecify.annotations.NullMarked;

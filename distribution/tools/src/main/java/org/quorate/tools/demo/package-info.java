/**
 * {@code quorate demo}: a cluster on one machine, with one process and one loopback address per node.
 *
 * <p>The nodes are ordinary nodes that share only the network. The demo finds them through their PID files and shells,
 * so a manually restarted node still belongs to it.
 */
@NullMarked
package org.quorate.tools.demo;

import org.jspecify.annotations.NullMarked;

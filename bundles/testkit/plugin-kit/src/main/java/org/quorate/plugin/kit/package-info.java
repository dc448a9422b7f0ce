/**
 * JUnit tests and tools for plugin authors. {@link org.quorate.plugin.kit.FenceAgentContract} and {@link
 * org.quorate.plugin.kit.ResourceRuntimeContract} check a plugin without a node. {@link
 * org.quorate.plugin.kit.ClusterExtension} runs a plugin in a cluster of node processes.
 */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.plugin.kit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/**
 * Runs a plugin's fence agent or resource runtime in the HA simulator, from a unit test. {@link
 * org.quorate.simulator.plugin.PluginSimulation} is the entry point.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.simulator.plugin;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

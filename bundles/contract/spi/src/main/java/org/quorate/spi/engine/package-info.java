/**
 * Defines service engines: state machines that are replicated over the ring alongside the process groups and
 * synchronise after each membership change. They correspond to corosync's service engines, such as votequorum and cmap.
 *
 * <p>All methods except {@code serviceId} are called on one thread, the engine's thread, and must not block. For a built-in engine
 * that is the ring thread.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.engine;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/**
 * Records what happens on each node, and merges the records of all nodes into one timeline with causes.
 *
 * <p>{@link org.quorate.events.EventTypes} lists the built-in events and their data. Values are immutable and services are thread safe.
 * The event log is optional, so bind {@link org.quorate.events.EventLog} with an optional dynamic reference.
 */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.events;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

package org.quorate.containment;

import java.time.Instant;

/**
 * The most recent fault of a plugin.
 *
 * @param description the operation and the problem, such as {@code FenceAgent.run returned null}
 * @param count the number of faults since the bundle was started
 */
public record PluginFault(PluginOrigin origin, String description, Instant time, long count) {}

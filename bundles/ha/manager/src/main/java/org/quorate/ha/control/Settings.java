package org.quorate.ha.control;

import java.time.Duration;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;

/**
 * The timing of one node.
 *
 * @param delays before an absent node is fenced
 * @param monitor interval at which running services are probed
 * @param lease applies if there is a watchdog
 */
public record Settings(Absences.Patience delays, Duration monitor, Lease lease) {}

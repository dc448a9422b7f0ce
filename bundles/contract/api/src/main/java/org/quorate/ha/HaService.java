package org.quorate.ha;

/**
 * Describes the current state of a service.
 *
 * @param id type and name, such as {@code ocf:web}
 * @param node the node that runs the service or is assigned to it; empty if there is none
 * @param requested the configured target state
 * @param problem why the service is not in the expected state; empty if there is no problem
 */
public record HaService(String id, ServiceState state, String node, RequestedState requested, String problem) {}

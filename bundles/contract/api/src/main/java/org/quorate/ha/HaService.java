package org.quorate.ha;

/**
 * A service, as it is now.
 *
 * @param id type and name, as {@code ocf:web}
 * @param node where it is, or is to be; empty if nowhere
 * @param requested what somebody wants of it
 * @param problem why it is not as it should be; empty if all is well
 */
public record HaService(String id, ServiceState state, String node, RequestedState requested, String problem) {}

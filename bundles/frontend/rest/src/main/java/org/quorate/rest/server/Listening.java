package org.quorate.rest.server;

/**
 * A service that is registered while the API's port is open.
 *
 * @param host the address or name as configured; empty if the server listens on all addresses
 */
public record Listening(String host, int port) {}

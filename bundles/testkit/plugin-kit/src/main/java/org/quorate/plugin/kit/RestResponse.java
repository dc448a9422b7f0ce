package org.quorate.plugin.kit;

/**
 * The response to a REST request.
 *
 * @param status the HTTP status code
 */
public record RestResponse(int status, String body) {}

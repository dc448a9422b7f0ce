package org.quorate.rest.response;

/** The response body from another node, which is sent unchanged. */
public record ForwardedBody(byte[] json) {}

package org.quorate.rest.response;

/** What another node answered, which is handed on as it is. */
public record Received(byte[] json) {}

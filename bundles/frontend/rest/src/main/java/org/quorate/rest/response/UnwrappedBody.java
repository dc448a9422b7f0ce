package org.quorate.rest.response;

import java.util.Map;

/** A document in an external format, such as OpenAPI, that is sent without the {@code data} envelope. */
public record UnwrappedBody(Map<String, Object> document) {}

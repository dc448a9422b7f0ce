package org.quorate.rest.response;

import java.util.Map;

/** Data that is the same outside of this API: what is true or false in it does not become a number. */
public record Exact(Map<String, Object> document) {}

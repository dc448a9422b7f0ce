package org.quorate.rest.response;

import java.util.Map;

/** A document of another standard, which is not put into {@code data}. */
public record Bare(Map<String, Object> document) {}

package org.quorate.spi.operation;

import java.util.Map;

/** A document that other front ends also print. Its booleans stay {@code true} and {@code false}. */
public record StandardJson(Map<String, Object> document) {}

package org.quorate.spi.operation;

/**
 * Marks a record that is written as a JSON object and described in the OpenAPI document. Each component is a field; an empty {@code Optional}
 * is omitted, and a boolean is written as 0 or 1. A sealed interface that extends this one stands for any of its records.
 */
public interface Reply {}

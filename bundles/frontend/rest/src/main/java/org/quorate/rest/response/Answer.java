package org.quorate.rest.response;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The body of each response.
 *
 * @param data what a method returned
 * @param message why there is none; empty if there is nothing to say
 * @param errors by parameter
 */
public record Answer(@Nullable Object data, String message, Map<String, String> errors) {}

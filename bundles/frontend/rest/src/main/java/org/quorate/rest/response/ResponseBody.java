package org.quorate.rest.response;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON envelope of a response.
 *
 * @param data the result of the resource method
 * @param message the reason for a failure; empty on success
 * @param errors the problem with each invalid parameter, by name
 */
public record ResponseBody(@Nullable Object data, String message, Map<String, String> errors) {}

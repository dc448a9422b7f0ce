package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request that its route does not declare. A route with this {@code @BeanParam} accepts any name, and must validate
 * the names and values itself, usually with a schema. Each parameter occurs once, with at most {@value #MAX_VALUE_CHARS} characters.
 */
public final class OpenParameters {
    static final String PROPERTY = OpenParameters.class.getName();
    static final int MAX_VALUE_CHARS = 65_536;

    @Context
    private @Nullable ContainerRequestContext request;

    private Map<String, String> values = Map.of();

    /** Creates the parameters without a request. */
    public static OpenParameters of(Map<String, String> values) {
        var parameters = new OpenParameters();
        parameters.values = Collections.unmodifiableMap(new TreeMap<>(values));
        return parameters;
    }

    /** Returns the values, sorted by name. A JSON boolean is {@code true} or {@code false}. */
    public Map<String, String> values() {
        return request != null && request.getProperty(PROPERTY) instanceof OpenParameters given ? given.values : values;
    }
}

package org.quorate.spi.ha;

import java.util.Map;

/**
 * Describes a resource to run.
 *
 * @param name the name in {@code ha/resources.cfg}, without the type
 * @param options the runtime-specific keys and values of its section in that file
 */
public record Resource(String name, Map<String, String> options) {
    /** Copies the options. */
    public Resource {
        options = Map.copyOf(options);
    }
}

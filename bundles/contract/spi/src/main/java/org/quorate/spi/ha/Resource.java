package org.quorate.spi.ha;

import java.util.Map;

/**
 * What is to be run.
 *
 * @param name in {@code ha/resources.cfg}, without its type
 * @param options keys and values of its section there that are the runtime's
 */
public record Resource(String name, Map<String, String> options) {
    /** Takes a copy of the options. */
    public Resource {
        options = Map.copyOf(options);
    }
}

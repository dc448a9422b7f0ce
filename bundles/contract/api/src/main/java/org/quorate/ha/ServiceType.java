package org.quorate.ha;

import java.util.List;
import java.util.Optional;

/**
 * Describes a type of service that this node can run.
 *
 * @param name the type in {@code ha/resources.cfg}, such as {@code ocf}
 * @param provider the bundle that provides the runtime
 * @param description a short description, or why the runtime cannot be used
 * @param acceptsOtherOptions whether a service may have options that are not listed
 */
public record ServiceType(
        String name, String provider, String description, List<Option> options, boolean acceptsOtherOptions) {
    /** Copies the options. */
    public ServiceType {
        options = List.copyOf(options);
    }

    /** One option of a service. */
    public record Option(String name, String description, boolean required, Optional<String> defaultValue) {}
}

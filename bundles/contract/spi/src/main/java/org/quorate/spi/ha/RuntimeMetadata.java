package org.quorate.spi.ha;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes a runtime and the options of its resources.
 *
 * @param description a short description
 * @param options in the order in which they are shown
 * @param acceptsOtherOptions whether a resource may have options that are not listed
 */
public record RuntimeMetadata(String description, List<Option> options, boolean acceptsOtherOptions) {
    /** The metadata of a runtime that declares nothing and accepts all options. */
    public static final RuntimeMetadata UNDECLARED = new RuntimeMetadata("", List.of(), true);

    /** Copies the options. */
    public RuntimeMetadata {
        Objects.requireNonNull(description, "description");
        options = List.copyOf(options);
    }

    /** Describes a runtime that accepts only the listed options. */
    public RuntimeMetadata(String description, List<Option> options) {
        this(description, options, false);
    }

    /**
     * One option of a resource.
     *
     * @param name the key in {@code ha/resources.cfg}
     * @param description a short description
     * @param required whether every resource must have the option
     * @param defaultValue passed to the runtime if the resource has no value
     */
    public record Option(String name, String description, boolean required, Optional<String> defaultValue) {
        /** Refuses a required option with a default value. */
        public Option {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(description, "description");
            Objects.requireNonNull(defaultValue, "defaultValue");
            if (required && defaultValue.isPresent()) {
                throw new IllegalArgumentException("option '" + name + "' cannot be required and have a default value");
            }
        }

        /** Returns an option that every resource must have. */
        public static Option required(String name, String description) {
            return new Option(name, description, true, Optional.empty());
        }

        /** Returns an option that may be omitted. */
        public static Option optional(String name, String description) {
            return new Option(name, description, false, Optional.empty());
        }

        /** Returns an option with a default value. */
        public static Option defaulted(String name, String description, String value) {
            return new Option(name, description, false, Optional.of(value));
        }
    }
}

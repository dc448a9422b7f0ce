package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Describes the usual {@link OpenParameters}, for help and completion. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface Keys {
    /**
     * Returns {@code name LABEL: description} for a key with a value, and {@code name: description} for a flag. An element may have one such
     * entry on each line. If the label ends with {@code ,...}, the key may be repeated or be a JSON array, and the values are joined with commas.
     */
    String[] value();
}

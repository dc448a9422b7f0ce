package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names parameters that clients send, but that the operation does not implement. Each is accepted at its default and refused with any other
 * value. The method never receives them, and help does not list them. A command accepts them only if it has {@link OpenParameters}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Unsupported {
    /**
     * Returns {@code NAME=DEFAULT} entries, separated by white space. The defaults 0 and 1 match every spelling of that boolean. A bare
     * {@code NAME} accepts only an empty value. The text may contain {@link Placeholders}.
     */
    String value();
}

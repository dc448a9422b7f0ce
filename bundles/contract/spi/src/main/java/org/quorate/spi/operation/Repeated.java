package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the {@link OpenParameters} that may be repeated, or be a JSON array. The operation receives their values joined with commas. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface Repeated {
    /** Returns the names. */
    String[] value();
}

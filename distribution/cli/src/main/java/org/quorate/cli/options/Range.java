package org.quorate.cli.options;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Limits the value of an integer option. The default value is not checked. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Range {
    /** The minimum, inclusive. */
    int min();

    /** The maximum, inclusive. */
    int max();
}

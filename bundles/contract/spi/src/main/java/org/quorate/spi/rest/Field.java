package org.quorate.spi.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares the valid values of a parameter. All invalid parameters of a request are reported together, by name. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface Field {
    /** Returns the description for the API documentation. */
    String value();

    /** Returns whether the parameter may be omitted. */
    boolean optional() default false;

    /** Returns the regular expression that a whole text value must match. */
    String pattern() default ".*";

    /** Returns a description of the pattern, worded to follow "must be". */
    String rule() default "one line of text";

    /** Returns the maximum length of a text value, in characters. */
    int longest() default 256;

    /** Returns the minimum of a numeric value. */
    long least() default 0;

    /** Returns the maximum of a numeric value. */
    long most() default Integer.MAX_VALUE;
}

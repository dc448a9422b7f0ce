package org.quorate.spi.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What a parameter may be. All that are wrong are told at once, by their names. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface Field {
    /** What it is, for the documentation of the API. */
    String value();

    /** Whether it may be left out. */
    boolean optional() default false;

    /** The regular expression that a text matches as a whole. */
    String pattern() default ".*";

    /** The same in words, to follow "must be". */
    String rule() default "one line of text";

    /** Longest text, in characters. */
    int longest() default 256;

    /** Least number. */
    long least() default 0;

    /** Largest number. */
    long most() default Integer.MAX_VALUE;
}

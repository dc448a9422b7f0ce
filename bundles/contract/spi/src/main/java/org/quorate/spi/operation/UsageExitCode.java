package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Gives invalid arguments their own exit code, in the commands that a class declares. Other failures exit with 1. */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface UsageExitCode {
    /** Returns the exit code, from 1 to 255. */
    int value();

    /** Returns the first word of the commands to which this applies; empty for all. */
    String noun() default "";

    /** Returns whether this also applies to an option whose value violates its {@code Field}. */
    boolean optionValues() default true;
}

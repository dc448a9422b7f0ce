package org.quorate.spi.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a command method that changes state. The shell reports every call, with its user and outcome, to {@link org.quorate.access.AuditLog}.
 * A call is exempt only if an unmarked overload takes exactly that number of arguments.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Audited {
    /** Returns how many leading arguments are recorded, flags included. Set it if later arguments may contain secrets. */
    int arguments() default Integer.MAX_VALUE;
}

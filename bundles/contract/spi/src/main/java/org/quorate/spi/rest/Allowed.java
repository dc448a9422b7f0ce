package org.quorate.spi.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Who may call a method. Without it only {@code root@pam} may. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Allowed {
    /** Whoever is logged in. */
    String USERS = "user";

    /** Everybody. */
    String WORLD = "world";

    /** A privilege, {@code Sys.Audit}, or {@link #USERS} or {@link #WORLD}. */
    String value();

    /** Where it is needed; {@code {node}} stands for the parameter of that name. */
    String path() default "/";
}

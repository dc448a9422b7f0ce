package org.quorate.spi.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares who may call a method. Without this annotation, only {@code root@pam} may call it. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Allowed {
    /** Allows any authenticated user. */
    String USERS = "user";

    /** Allows any caller, without authentication. */
    String WORLD = "world";

    /** Returns the required privilege, such as {@code Sys.Audit}, or {@link #USERS} or {@link #WORLD}. */
    String value();

    /**
     * Returns the ACL path on which the privilege is required. A placeholder such as {@code {node}} is replaced by the
     * parameter of that name.
     */
    String path() default "/";
}

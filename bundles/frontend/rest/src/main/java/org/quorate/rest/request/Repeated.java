package org.quorate.rest.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the parameters of a method that may be repeated, or be a JSON array. The method receives their values joined with commas. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Repeated {
    /** The names of the parameters. */
    String[] value();
}

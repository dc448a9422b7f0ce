package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets several providers inherit the same operations: replaces {@code $NAME} in their descriptions, routes, commands and access rules.
 * The texts of a superclass may use the placeholders of its subclasses. A group of parameters may be a type variable of the superclass.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Placeholders {
    /** Returns {@code NAME=TEXT} for each placeholder. */
    String[] value();
}

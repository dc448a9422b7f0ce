package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets commands accept more than routes do, for a parameter that the operation validates itself.
 *
 * <ul>
 *   <li>Text may be empty. Its length and pattern are not checked, unless the pattern lists all choices.
 *   <li>An empty number counts as omitted, and its name is added to the parameter {@code delete} if there is one.
 *   <li>On {@link OpenParameters}, the last value of a repeated key applies.
 * </ul>
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface Lenient {}

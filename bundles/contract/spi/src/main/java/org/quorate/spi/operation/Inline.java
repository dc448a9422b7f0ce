package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Writes the entries of a map, or the fields of another {@link Reply}, into the enclosing object. Named fields take precedence. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Inline {
    /** The usual keys of a map, which the schema lists as optional properties. */
    String[] value() default {};
}

package org.quorate.spi.storage;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.service.component.annotations.ComponentPropertyType;

/**
 * Declares the options of a {@link StorageDriver}'s type, so that the API and the file checks can validate them. Each element becomes a
 * service property, such as {@code quorate.storage.required}.
 *
 * <p>An option is written as {@code NAME} for text, or as {@code NAME:integer}, {@code NAME:boolean}, {@code NAME:path} or {@code NAME:a|b}.
 */
@ComponentPropertyType
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface StorageOptions {
    /** The prefix of the service properties. */
    String PREFIX_ = "quorate.storage.";

    /** Returns the options that a new storage needs. They cannot be changed later, unless they are secret. */
    String[] required() default {};

    /** Returns the options that may be absent. */
    String[] optional() default {};

    /** Returns the names of the options that are stored below {@code priv}. They are optional text, unless they are also listed above. */
    String[] secrets() default {};

    /** Returns the supported content types. The first is the default. */
    String[] content() default "images";

    /** Returns whether all nodes always see the same data. */
    boolean shared() default false;
}

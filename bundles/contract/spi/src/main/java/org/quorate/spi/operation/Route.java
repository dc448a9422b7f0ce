package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Binds an operation to the REST API. A request below {@code /nodes/{node}} runs on that node; the method need not declare {@code node}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Repeatable(Route.All.class)
public @interface Route {
    /** Returns the method and path, such as {@code PUT /cluster/replication/{id}}. A final {@code {name...}} may contain slashes. */
    String value();

    /** Returns {@code NAME=VALUE} for each parameter that has another default in this binding. */
    String[] defaults() default {};

    /** Returns {@code NAME=VALUE} for each parameter that the caller cannot set in this binding. A bare {@code NAME} stays absent. */
    String[] fixed() default {};

    /**
     * Returns the name of a method of the provider that converts the result for this binding. It may take a parameter named {@code result}, an
     * {@link OperationContext}, and any parameter of the operation, by its Java name.
     */
    String view() default "";

    /** Holds the repeated annotations. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface All {
        /** Returns them in their order. */
        Route[] value();
    }
}

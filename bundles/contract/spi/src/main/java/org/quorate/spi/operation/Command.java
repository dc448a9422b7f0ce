package org.quorate.spi.operation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Binds an operation to {@code quorate NOUN VERB}, and to {@code NOUN:VERB} in the shell. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Repeatable(Command.All.class)
public @interface Command {
    /**
     * Returns at least two words, and then the operands, such as {@code replication add {id} {target}}. All other parameters are options. A
     * word may list alternatives, as in {@code replication|pvesr}. The operand {@code {name...}} takes the remaining arguments, and
     * {@code {KEY=VALUE...}} reads them as named parameters.
     */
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

    /**
     * Returns the name of a parameter whose value is the next line of standard input, because other users can see arguments. If the parameter
     * is optional, its option becomes a flag.
     */
    String prompted() default "";

    /** Holds the repeated annotations. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface All {
        /** Returns them in their order. */
        Command[] value();
    }
}

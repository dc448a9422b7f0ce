package org.quorate.operations;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.quorate.access.JoinTokens;

/** A method that a machine with a token to join may call, too, for the node that is in its path. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ByJoiner {
    /** The step of the join that the token must permit. The method records it with {@link Joiner#use}. */
    JoinTokens.Step value();
}

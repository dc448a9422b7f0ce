package org.quorate.condition;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.service.component.annotations.ComponentPropertyType;

/**
 * Activates a component only while its node is quorate. A node detects the loss of quorum only after the token timeout, so this excludes nothing: use {@link ClusterSingleton} for that.
 */
@ComponentPropertyType
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface WhileQuorate {
    /** The {@code osgi.condition.id} of the condition. */
    String CONDITION_ID = "quorate";

    /** Selects the condition. Do not set it. */
    String osgi_ds_satisfying_condition_target() default "(osgi.condition.id=" + CONDITION_ID + ")";
}

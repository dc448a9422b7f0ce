package org.quorate.condition;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.service.component.annotations.ComponentPropertyType;

/**
 * Activates a component only on the leader, so that at most one instance in the cluster is active. Activation and deactivation together must take less than 3 seconds. A paused process can outlive its leadership; see {@link Leadership}.
 */
@ComponentPropertyType
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface ClusterSingleton {
    /** The {@code osgi.condition.id} of the condition. */
    String CONDITION_ID = "leader";

    /** Selects the condition. Do not set it. */
    String osgi_ds_satisfying_condition_target() default "(osgi.condition.id=" + CONDITION_ID + ")";
}

package org.quorate.rest.terminal;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The settings of the terminal routes. A change closes all terminals of the node. */
@ObjectClassDefinition(name = "REST API: terminals")
public @interface TerminalSettings {
    /** The PID of these settings. */
    String PID = "org.quorate.rest.terminal";

    /** Returns whether the API offers the node's Gogo shell. */
    @AttributeDefinition(
            name = "Quorate shell",
            description = "Offer the node's Gogo shell, which can also run programs, in the API and the web console.")
    boolean shell() default true;

    /** Returns whether the API offers a login shell of the node's user. */
    @AttributeDefinition(name = "System shell", description = "Offer a login shell of the node's user to root@pam.")
    boolean system_shell() default true;

    /** Returns the minutes without input or output after which a terminal is closed. */
    @AttributeDefinition(
            name = "Idle timeout",
            min = "1",
            description = "Minutes without input or output after which a terminal is closed.")
    int idle_minutes() default 60;
}

package org.quorate.containment;

/**
 * A plugin threw an undeclared exception, returned null or did not return in time. The fault has been logged, and the effect of the call
 * is unknown. The plugin's own exception is not attached, because it would keep the plugin's classes loaded.
 */
public final class PluginFaultException extends Exception {
    private static final long serialVersionUID = 1;

    PluginFaultException(String message) {
        super(message, null, false, false);
    }
}

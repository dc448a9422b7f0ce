package org.quorate.plugin;

/** A plugin was refused, or a rollout failed. The message names the plugin, the problem and the next step. */
public final class PluginException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates the exception with a message for the operator. */
    public PluginException(String message) {
        super(message);
    }
}

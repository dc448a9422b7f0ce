package org.quorate.panel;

import org.quorate.access.Caller;

/**
 * A page that a plugin adds to the web console.
 *
 * @param plugin the symbolic name of the bundle
 * @param version the version of the bundle
 * @param title the text in the console's menu
 * @param module the URL path of the ES module; changes whenever a file of the panel changes
 * @param privilege the privilege that a user needs on {@code path}; empty if every user is offered the panel
 * @param path an ACL path
 */
public record Panel(String plugin, String version, String title, String module, String privilege, String path) {
    /** Returns whether the console offers this panel to a caller. */
    public boolean isOfferedTo(Caller caller) {
        return privilege.isEmpty() || caller.may(privilege, path);
    }
}

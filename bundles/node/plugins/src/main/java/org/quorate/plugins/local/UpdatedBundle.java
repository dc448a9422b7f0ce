package org.quorate.plugins.local;

import org.osgi.framework.Bundle;

/** The result of {@code bundle:update}. It has the fields of a row of {@code bundle:list}, which scripts read. */
public record UpdatedBundle(long id, String state, String version, String name) {
    private static final String UNINSTALLED = "UNINSTALLED";

    static UpdatedBundle of(Bundle bundle) {
        var state = switch (bundle.getState()) {
            case Bundle.ACTIVE -> "ACTIVE";
            case Bundle.STARTING -> "STARTING";
            case Bundle.STOPPING -> "STOPPING";
            case Bundle.RESOLVED -> "RESOLVED";
            case Bundle.UNINSTALLED -> UNINSTALLED;
            default -> "INSTALLED";
        };
        return new UpdatedBundle(
                bundle.getBundleId(), state, bundle.getVersion().toString(), Bundles.name(bundle));
    }

    /** Returns the line that the shell prints. */
    @Override
    public String toString() {
        return state.equals(UNINSTALLED)
                ? name + " is no longer installed"
                : id + " " + state + " " + version + " " + name;
    }
}

package org.quorate.tree;

/**
 * The paths that record what is happening now, as opposed to what the operator has configured: locks, leader terms, the state of HA and
 * fencing, and temporary files.
 *
 * <p>An old or foreign version of such a path can let two nodes act at once. Merge, rollback, restore and import therefore leave them as
 * they are. The directory of a guest's configuration is runtime state too, but its content is not, so this class does not cover it.
 */
public final class RuntimeState {
    /** The directory for the runtime state of plugins, such as a queue or an event cursor. Name the entry after the plugin. */
    public static final String PLUGINS = "priv/plugin-state";

    private static final String HA = "ha/";

    private RuntimeState() {}

    /** Returns whether a file or directory is runtime state. The path has no leading slash. */
    public static boolean contains(String path) {
        var name = path.substring(path.lastIndexOf('/') + 1);
        return path.startsWith("priv/lock/")
                || path.equals("priv/leader")
                || path.startsWith("priv/leader/")
                || (path + "/").startsWith(PLUGINS + "/")
                || name.startsWith(".put-")
                || (path.startsWith(HA) && !isHaConfiguration(path.substring(HA.length())))
                || (path.startsWith("nodes/") && name.startsWith("lrm_status"));
    }

    /** Operators write the {@code .cfg} files directly in {@code ha}. The HA and fencing services write everything else there. */
    private static boolean isHaConfiguration(String below) {
        return below.indexOf('/') < 0 && below.contains(".cfg");
    }
}

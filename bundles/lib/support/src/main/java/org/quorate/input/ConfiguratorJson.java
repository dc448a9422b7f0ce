package org.quorate.input;

/** Prepares JSON for the reader of Felix's Configurator. */
public final class ConfiguratorJson {
    private ConfiguratorJson() {}

    /**
     * Returns equivalent JSON with a Unicode escape for each escaped backslash. The reader misses the end of a string whose last character is a
     * backslash, and then takes {@code //} in later strings for a comment.
     */
    public static String escaped(String json) {
        return json.replace("\\\\", "\\" + "u005c");
    }
}

package org.quorate.launcher.settings;

/**
 * One error or warning about the settings file.
 *
 * @param text the key and what is wrong with it
 * @param unknownPid the PID if the problem is that no bundle uses it, otherwise empty
 */
public record SettingsProblem(boolean error, long line, String text, String remedy, String unknownPid) {
    static SettingsProblem error(long line, String text, String remedy) {
        return new SettingsProblem(true, line, text, remedy, "");
    }

    static SettingsProblem warning(long line, String text, String remedy) {
        return new SettingsProblem(false, line, text, remedy, "");
    }
}

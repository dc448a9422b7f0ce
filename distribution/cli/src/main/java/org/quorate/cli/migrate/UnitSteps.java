package org.quorate.cli.migrate;

import org.quorate.launcher.StartException;

/** Changes units one {@code systemctl} call at a time, and registers the opposite call as the undo action. */
record UnitSteps(Systemd systemd, Plan plan) {
    /** Runs {@code systemctl VERB UNIT}; if that or a later action fails, {@code systemctl OPPOSITE UNIT} runs. */
    void change(String verb, String opposite, String unit) throws StartException {
        onFailure(opposite, unit);
        systemd.systemctl(verb, unit);
    }

    void onFailure(String verb, String unit) {
        plan.onFailure("systemctl " + verb + " " + unit, () -> systemd.systemctl(verb, unit));
    }
}

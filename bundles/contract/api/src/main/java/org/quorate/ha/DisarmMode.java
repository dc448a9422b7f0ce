package org.quorate.ha;

/** Names what happens to the services while HA is disarmed. */
public enum DisarmMode {
    /** Services stay as they are. Changes of their requested state take effect when HA is armed. */
    FREEZE,
    /** Services are not managed, so the operator can start, stop and migrate guests directly. */
    IGNORE
}

package org.quorate.guest.qemu.config;

import java.util.Optional;

/** The value of a QEMU option, {@code NAME,KEY=VALUE,...}. Commas in values are escaped, so a value cannot add a key. */
final class Option {
    private final StringBuilder text;

    /** Starts a value. {@code name} is not escaped, and must be a constant or validated. */
    Option(String name) {
        text = new StringBuilder(name);
    }

    Option with(String key, Object value) {
        var plain = value instanceof Boolean on ? (on ? "on" : "off") : value.toString();
        text.append(text.isEmpty() ? "" : ",").append(key).append('=').append(plain.replace(",", ",,"));
        return this;
    }

    Option withOptional(String key, Optional<?> value) {
        value.ifPresent(present -> with(key, present));
        return this;
    }

    Option withIf(boolean condition, String key, Object value) {
        return condition ? with(key, value) : this;
    }

    /** Places a PCI device. */
    Option at(String bus, int slot) {
        return with("bus", bus).with("addr", "0x" + Integer.toHexString(slot));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

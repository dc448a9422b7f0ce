package org.quorate.guest.service;

import java.io.IOException;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestType;

/** Identifies a guest, and names it in messages. */
record GuestId(GuestType type, long id) {
    static final long MIN = 100;
    static final long MAX = 999_999_999;

    /** Checks the arguments of a service method. */
    static GuestId of(String type, long id) throws GuestException {
        if (!type.equals("qemu") && !type.equals("lxc")) {
            throw new GuestException(Kind.INVALID, "unknown type of guest '" + type + "'; use qemu or lxc");
        }
        return new GuestId(GuestType.of(type), id);
    }

    boolean isVm() {
        return type == GuestType.QEMU;
    }

    String aclPath() {
        return "/vms/" + id;
    }

    String firewallPath() {
        return "firewall/" + id + ".fw";
    }

    String haId() {
        return type.haId(id);
    }

    /** Returns the task type of an action, such as {@code qmstart}. */
    String taskType(String action) {
        return (isVm() ? "qm" : "vz") + action;
    }

    /** Returns a quoted command line for a remedy, such as {@code 'qm unlock 100'}. */
    String command(String verb, String... options) {
        return ("'" + (isVm() ? "qm " : "pct ") + verb + " " + id + " " + String.join(" ", options)).strip() + "'";
    }

    GuestException error(Kind kind, String problem) {
        return new GuestException(kind, this + ": " + problem);
    }

    /** Reports the failure of another service in that service's words. */
    GuestException error(Kind kind, Exception cause) {
        return new GuestException(kind, this + ": " + cause.getMessage(), cause);
    }

    /** Reports an I/O error. A channel reports an interrupt as such an error, and the pending interrupt would prevent a rollback. */
    GuestException failure(String action, IOException cause) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return new GuestException(Kind.FAILED, this + ": " + action + ": " + cause.getMessage(), cause);
    }

    @Override
    public String toString() {
        return (isVm() ? "VM " : "CT ") + id;
    }
}

package org.quorate.guest.qemu;

/** How QEMU executes a guest's instructions. */
public enum Accelerator {
    /** Hardware virtualization. */
    KVM,
    /** Emulation. */
    TCG
}

package org.quorate.cli.pve;

import java.util.List;

/** Proxmox VE's programs that are nouns of the command tree. A new one also needs a script in {@code bin}. */
public final class PveProgram {
    /** The names of the programs. */
    public static final List<String> NAMES = List.of("qm", "pct", "pvenode", "pvesm", "pvesr", "ha-manager");

    private PveProgram() {}

    /** Returns whether Proxmox VE has a subcommand that is missing from the catalog. */
    public static boolean isUnsupported(String program, String verb) {
        var verbs = switch (program) {
            case "qm" ->
                "cleanup delsnapshot import importovf listsnapshot monitor mtunnel nbdstop remote-migrate rescan rollback"
                        + " sendkey showcmd snapshot unlink vncproxy wait";
            case "pct" ->
                "cpusets delsnapshot df fsck fstrim listsnapshot mount move-volume move_volume pull push remote-migrate"
                        + " rescan rollback snapshot unmount";
            case "pvenode" -> "acme cert config task wakeonlan";
            case "pvesm" -> "apiinfo export extractconfig import scan";
            case "pvesr" -> "finalize-local-job prepare-local-job run set-state";
            default -> "";
        };
        return !verb.isEmpty() && List.of(verbs.split(" ", -1)).contains(verb);
    }
}

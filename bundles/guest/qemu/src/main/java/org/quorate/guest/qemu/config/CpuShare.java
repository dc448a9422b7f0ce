package org.quorate.guest.qemu.config;

/**
 * The processor time of a VM.
 *
 * @param weight relative to other VMs
 * @param percent the limit, in percent of one CPU; 0 for none
 */
public record CpuShare(int weight, int percent) {
    /** Equal to other VMs, and unlimited. */
    public static final CpuShare DEFAULT = new CpuShare(100, 0);

    private static final int MAX_WEIGHT = 10_000;

    static CpuShare read(Settings settings) {
        int weight = settings.number("cpuunits", 1, 262_144, DEFAULT.weight);
        if (weight > MAX_WEIGHT) {
            settings.note("cpuunits", "reduced to the kernel's maximum of " + MAX_WEIGHT);
        }
        double cpus = settings.matching(
                        "cpulimit", "([0-9]{1,2}|1[01][0-9]|12[0-7])(\\.[0-9]+)?|128(\\.0+)?", "a number from 0 to 128")
                .map(Double::valueOf)
                .orElse(0.0);
        return new CpuShare(Math.min(weight, MAX_WEIGHT), cpus == 0 ? 0 : (int) Math.max(1, Math.round(100 * cpus)));
    }
}

package org.quorate.guest.qemu;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/** Finds out whether KVM can boot a guest. In some nested environments {@code /dev/kvm} opens, but guests hang. Thread safe. */
final class KvmProbe {
    /** {@code mov al, 42; out 0xf4, al; hlt}, which makes QEMU exit with the code 2 * 42 + 1. */
    private static final byte[] CODE = {(byte) 0xb0, 42, (byte) 0xe6, (byte) 0xf4, (byte) 0xf4};

    private static final int BOOTED = 85;

    /** Processor time is the main limit, so that a busy machine does not lose KVM. */
    private static final Duration CPU_LIMIT = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A machine on which KVM never works must not spend {@link #CPU_LIMIT} on every start. */
    private static final int ATTEMPTS = 3;

    private static final Duration PAUSE = Duration.ofMinutes(5);

    /** Boots the test guest. */
    interface Attempt {
        boolean boots() throws IOException, InterruptedException;
    }

    private final ReentrantLock lock = new ReentrantLock();
    private boolean works;
    private int failures;
    private long lastFailure;

    /** Returns why KVM cannot be used; empty if it works. */
    Optional<String> problem() throws IOException, InterruptedException {
        if (!Files.isWritable(Path.of("/dev/kvm"))) {
            return Optional.of("/dev/kvm is missing or not writable");
        }
        try (var lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            if (lines.noneMatch(line -> line.matches("flags.* (vmx|svm)( .*)?"))) {
                return Optional.of("the processor offers neither VT-x nor AMD-V");
            }
        }
        return works(() -> boots(Accelerator.KVM), System::nanoTime)
                ? Optional.empty()
                : Optional.of("a test guest did not boot with it");
    }

    /** Remembers a success permanently, and repeated failures only for {@link #PAUSE}. */
    boolean works(Attempt attempt, LongSupplier nanos) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!works && (failures < ATTEMPTS || nanos.getAsLong() - lastFailure >= PAUSE.toNanos())) {
                works = attempt.boots();
                failures++;
                lastFailure = nanos.getAsLong();
            }
            return works;
        } finally {
            lock.unlock();
        }
    }

    static boolean boots(Accelerator accelerator) throws IOException, InterruptedException {
        // SeaBIOS cannot read a disk that is smaller than a cylinder.
        var image = new byte[1 << 20];
        System.arraycopy(CODE, 0, image, 0, CODE.length);
        image[510] = 0x55;
        image[511] = (byte) 0xaa;
        var disk = Files.createTempFile("quorate-kvm", ".raw");
        try {
            Files.write(disk, image);
            var process = Program.QEMU
                    .prepare(List.of(
                            "-nodefaults",
                            "-no-user-config",
                            "-no-reboot",
                            "-display",
                            "none",
                            "-m",
                            "16",
                            "-accel",
                            accelerator.name().toLowerCase(Locale.ROOT),
                            "-device",
                            "isa-debug-exit,iobase=0xf4",
                            "-drive",
                            "if=virtio,format=raw,file.filename="
                                    + disk.toString().replace(",", ",,")))
                    .output(Redirect.DISCARD)
                    .start();
            try {
                return exits(process) && process.exitValue() == BOOTED;
            } finally {
                process.destroyForcibly();
            }
        } finally {
            Files.deleteIfExists(disk);
        }
    }

    private static boolean exits(Process process) throws InterruptedException {
        long start = System.nanoTime();
        while (!process.waitFor(Duration.ofMillis(100))) {
            if (process.info().totalCpuDuration().orElse(Duration.ZERO).compareTo(CPU_LIMIT) > 0
                    || System.nanoTime() - start > TIMEOUT.toNanos()) {
                return false;
            }
        }
        return true;
    }
}

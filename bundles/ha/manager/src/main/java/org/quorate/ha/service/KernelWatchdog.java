package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.watchdog.Watchdog;

/**
 * A watchdog device of the kernel. Opening it starts it, each written byte feeds it, and {@code V} before the close stops it (see the
 * kernel's {@code watchdog-api}).
 */
final class KernelWatchdog implements Watchdog {
    private static final Path KERNEL = Path.of("/sys/class/watchdog");

    /** A plain file there is what somebody wrote before there was a device. */
    private static final Path DEVICES = Path.of("/dev");

    private static final int MAGIC_CLOSE = 0x100;
    private static final int FOOD = 0;
    private static final int FAREWELL = 'V';

    private final Path path;

    // The caller serialises access.

    /** The timeout that the driver last reported, or else the setting. */
    private Duration assumed;

    private @Nullable WatchdogFile device;

    /** Uses {@code defaultTimeout} if the kernel does not report the device's timeout. */
    KernelWatchdog(Path path, Duration defaultTimeout) {
        this.path = path;
        this.assumed = defaultTimeout;
    }

    /** Asks the driver while the device runs. Before that only sysfs can be read, because opening the device starts it. */
    @Override
    public Duration timeout() throws IOException {
        if (device != null) {
            var reported = device.timeoutSeconds();
            if (reported.isPresent()) {
                assumed = Duration.ofSeconds(reported.getAsInt());
                return assumed;
            }
        }
        check();
        var seconds = ofKernel(path, "timeout");
        return seconds.isPresent() ? Duration.ofSeconds(seconds.getAsLong()) : assumed;
    }

    private static OptionalLong ofKernel(Path path, String attribute) throws IOException {
        var name = String.valueOf(path.getFileName());
        var file = KERNEL.resolve(name.equals("watchdog") ? "watchdog0" : name).resolve(attribute);
        try {
            return Files.exists(file)
                    ? OptionalLong.of(
                            Long.decode(Files.readString(file, US_ASCII).strip()))
                    : OptionalLong.empty();
        } catch (NumberFormatException e) {
            throw new IOException(file + " has no device number", e);
        }
    }

    /** Refuses a device that does not exist or could not be stopped again. */
    private void check() throws IOException {
        if (!Files.exists(path) || path.startsWith(DEVICES) && Files.isRegularFile(path)) {
            throw new IOException(path + " is not a device; load the module of your watchdog, or softdog");
        }
        if (ofKernel(path, "nowayout").orElse(0) != 0) {
            throw new IOException(path + " cannot be stopped once it is started; load its module with nowayout=0");
        }
        checkOptions(ofKernel(path, "options").orElse(MAGIC_CLOSE));
    }

    private void checkOptions(long options) throws IOException {
        if ((options & MAGIC_CLOSE) == 0) {
            throw new IOException(
                    path + " would stop when this process dies, because its driver does not support 'magic close'");
        }
    }

    private WatchdogFile open() throws IOException {
        if (device == null) {
            check();
            device = WatchdogFile.open(path);
        }
        return device;
    }

    @Override
    public void start() throws IOException {
        checkOptions(open().options().orElse(MAGIC_CLOSE));
    }

    @Override
    public void feed() throws IOException {
        open().write(FOOD);
    }

    @Override
    public void stop() throws IOException {
        try (var opened = open()) {
            opened.write(FAREWELL);
        } finally {
            device = null;
        }
    }
}

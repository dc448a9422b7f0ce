package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.watchdog.Watchdog;

/**
 * A watchdog device of the kernel. Opening it starts it, each written byte feeds it, and {@code V} before the close stops it (see the
 * kernel's {@code watchdog-api}).
 *
 * <p>{@code ipmi_watchdog} differs: it has module parameters instead of attributes in sysfs, starts with the first write, and supports
 * magic close without reporting that.
 */
final class KernelWatchdog implements Watchdog {
    private static final String IPMI_PARAMETERS = "module/ipmi_watchdog/parameters";
    private static final String IPMI_IDENTITY = "IPMI";

    /** The values of the parameter {@code action} that stop the machine. */
    private static final Set<String> IPMI_ACTIONS = Set.of("reset", "power_cycle", "power_off");

    /** A plain file there is what somebody wrote before there was a device. */
    private static final Path DEVICES = Path.of("/dev");

    private static final int MAGIC_CLOSE = 0x100;
    private static final int FOOD = 0;
    private static final int FAREWELL = 'V';

    private final Path path;
    private final Path sys;
    private final WatchdogDriver driver;

    // The caller serialises access.

    /** The timeout that the driver last reported, or else the setting. */
    private Duration assumed;

    private @Nullable WatchdogFile device;

    /** Uses {@code defaultTimeout} if the kernel does not report the device's timeout. */
    KernelWatchdog(Path path, Duration defaultTimeout) {
        this(path, defaultTimeout, Path.of("/sys"), WatchdogDriver.PACKAGED);
    }

    KernelWatchdog(Path path, Duration defaultTimeout, Path sys, WatchdogDriver driver) {
        this.path = path;
        this.sys = sys;
        this.driver = driver;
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
        var seconds = number("timeout");
        return seconds.isPresent() ? Duration.ofSeconds(seconds.getAsLong()) : assumed;
    }

    /** Returns the directory of the device's attributes. It does not exist for a driver outside the kernel's watchdog framework. */
    private Path attributes() throws IOException {
        var name = name();
        var framework = sys.resolve("class/watchdog").resolve(name.equals("watchdog") ? "watchdog0" : name);
        return name.equals("watchdog") && !Files.exists(framework) ? sys.resolve(IPMI_PARAMETERS) : framework;
    }

    private String name() throws IOException {
        return String.valueOf(path.toRealPath().getFileName());
    }

    private Optional<String> attribute(String name) throws IOException {
        var file = attributes().resolve(name);
        return Files.exists(file) ? Optional.of(Files.readString(file, US_ASCII).strip()) : Optional.empty();
    }

    private OptionalLong number(String name) throws IOException {
        try {
            return attribute(name).stream().mapToLong(Long::decode).findFirst();
        } catch (NumberFormatException e) {
            throw new IOException(attributes().resolve(name) + " does not contain a number", e);
        }
    }

    /** Refuses a device that does not exist, would not reset the machine, or could not be stopped again. */
    private void check() throws IOException {
        var failure = Files.exists(path) ? "" : driver.load(path);
        if (!Files.exists(path) || path.startsWith(DEVICES) && Files.isRegularFile(path)) {
            throw new IOException(path + " is not a device; "
                    + (failure.isEmpty() ? "load the module of your watchdog, or softdog" : failure));
        }
        if (attribute("nowayout").filter(value -> !value.matches("[0N]")).isPresent()) {
            throw new IOException(path + " cannot be stopped once it is started; load its module with nowayout=0");
        }
        var action = attribute("action").orElse("reset");
        if (!IPMI_ACTIONS.contains(action)) {
            throw new IOException(path + " would not reset the machine, because ipmi_watchdog has action=" + action
                    + "; load the module with action=reset or action=power_cycle");
        }
        checkOptions(number("options").orElse(MAGIC_CLOSE));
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
        var opened = open();
        if (!opened.identity().equals(IPMI_IDENTITY)) {
            checkOptions(opened.options().orElse(MAGIC_CLOSE));
        } else if (attribute("action").isPresent()) {
            opened.write(FOOD);
        } else {
            throw new IOException("the parameters of ipmi_watchdog for " + path + " are not in "
                    + sys.resolve(IPMI_PARAMETERS) + "; use /dev/watchdog, and check that /sys is mounted");
        }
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

package org.quorate.quorum.disk.sbd.reader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.quorate.spi.watchdog.Watchdog;
import org.quorate.spi.watchdog.WatchdogProvider;

/** Finds the watchdog that a setting names, as a path or as {@code TYPE:DEVICE}. Thread-safe. */
final class Watchdogs {
    private static final Pattern TYPED = Pattern.compile("([a-z][a-z0-9-]*):(.*)");
    private static final String KERNEL = "kernel";

    private record Registration(WatchdogProvider provider, String type, int ranking) {}

    private record Name(String type, String device) {
        static Name of(String setting) {
            var typed = TYPED.matcher(setting);
            return typed.matches() ? new Name(typed.group(1), typed.group(2)) : new Name(KERNEL, setting);
        }

        /** Returns a name that is equal for all paths of one device. */
        Name canonical() throws IOException {
            if (!type.equals(KERNEL)) return this;
            var path = Path.of(device);
            var real = (Files.exists(path) ? path.toRealPath() : path.normalize()).toString();
            return new Name(type, real.equals("/dev/watchdog") ? "/dev/watchdog0" : real);
        }
    }

    private final List<Registration> providers = new CopyOnWriteArrayList<>();

    void add(WatchdogProvider provider, Map<String, ?> properties) {
        int ranking = properties.get("service.ranking") instanceof Integer number ? number : 0;
        providers.add(new Registration(provider, String.valueOf(properties.get(WatchdogProvider.TYPE)), ranking));
    }

    void remove(WatchdogProvider provider) {
        providers.removeIf(registration -> registration.provider() == provider);
    }

    static String type(String setting) {
        return Name.of(setting).type();
    }

    boolean hasProvider(String setting) {
        var type = type(setting);
        return providers.stream().anyMatch(registration -> registration.type().equals(type));
    }

    /** Returns a handle without starting the device. */
    Watchdog find(String setting, String settingOfHa, Duration defaultTimeout) throws IOException {
        if (setting.isBlank()) {
            throw new IOException(
                    "no watchdog is configured; run 'quorate settings set org.quorate.sbd watchdog DEVICE'");
        }
        var name = Name.of(setting);
        if (!settingOfHa.isBlank()
                && name.canonical().equals(Name.of(settingOfHa).canonical())) {
            throw new IOException("HA also uses the watchdog " + setting
                    + "; run 'quorate settings unset org.quorate.ha watchdog', or give SBD a second watchdog");
        }
        return providers.stream()
                .filter(registration -> registration.type().equals(name.type()))
                .max(Comparator.comparingInt(Registration::ranking))
                .orElseThrow(() -> new IOException("no bundle provides watchdogs of type '" + name.type() + "'; "
                        + (name.type().equals(KERNEL) ? "run 'quorate feature enable ha'" : "start it")
                        + ", or correct the setting 'watchdog' of org.quorate.sbd"))
                .provider()
                .watchdog(name.device(), defaultTimeout);
    }

    /** Returns whether a setting can name a real watchdog, and not the regular file of a trial. */
    static boolean isReal(String setting) {
        if (setting.isBlank()) return false;
        var name = Name.of(setting);
        if (!name.type().equals(KERNEL)) return true;
        var path = Path.of(name.device());
        return Files.exists(path) && !Files.isRegularFile(path);
    }
}

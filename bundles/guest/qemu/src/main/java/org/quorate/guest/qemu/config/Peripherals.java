package org.quorate.guest.qemu.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.guest.qemu.config.Arguments.Slot;

/** Reads the entropy source, the sound card and the watchdog. None of them depends on the host. */
final class Peripherals {
    /** Adds one device to a command line. */
    interface Device {
        void addTo(Arguments arguments);
    }

    private Peripherals() {}

    static List<Device> read(Settings settings) {
        return Stream.of(
                        settings.read("rng0", Peripherals::entropy),
                        settings.read("audio0", text -> sound(settings, text)),
                        settings.read("watchdog", Peripherals::watchdog))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Device entropy(String text) throws InvalidSetting {
        var fields = new Fields(text, "source");
        var source = fields.choice("source", "/dev/urandom", "/dev/random", "/dev/hwrng")
                .orElse("/dev/urandom");
        int bytes = fields.number("max_bytes", 0, 999_999_999, 1024);
        int millis = fields.number("period", 1, 999_999_999, 1000);
        fields.finish();
        return arguments -> {
            arguments.add("-object", new Option("rng-random").with("id", "rng0").with("filename", source));
            arguments.device(
                    new Option("virtio-rng-pci")
                            .with("rng", "rng0")
                            .withIf(bytes > 0, "max-bytes", bytes)
                            .withIf(bytes > 0, "period", millis),
                    Slot.ENTROPY);
        };
    }

    private static Device sound(Settings settings, String text) throws InvalidSetting {
        var fields = new Fields(text, "");
        var model = fields.choice("device", "ich9-intel-hda", "intel-hda", "AC97")
                .orElseThrow(() -> new InvalidSetting("the device is missing; add device=ich9-intel-hda"));
        if (!fields.choice("driver", "none", "spice").equals(Optional.of("none"))) {
            settings.note("audio0", "the sound is discarded, because SPICE is not supported");
        }
        fields.finish();
        boolean ac97 = model.equals("AC97");
        return arguments -> {
            arguments.add("-audiodev", "none,id=silence");
            arguments.device(new Option(model).with("id", "sound").withIf(ac97, "audiodev", "silence"), Slot.SOUND);
            if (!ac97) {
                arguments.device(new Option("hda-duplex").with("bus", "sound.0").with("audiodev", "silence"));
            }
        };
    }

    private static Device watchdog(String text) throws InvalidSetting {
        var fields = new Fields(text, "model");
        var model = fields.choice("model", "i6300esb", "ib700").orElse("i6300esb");
        var action = fields.choice("action", "reset", "shutdown", "poweroff", "pause", "debug", "none")
                .orElse("reset");
        fields.finish();
        return arguments -> {
            arguments.add("-action", "watchdog=" + action);
            if (model.equals("ib700")) {
                arguments.device(new Option(model));
            } else {
                arguments.device(new Option(model), Slot.WATCHDOG);
            }
        };
    }
}

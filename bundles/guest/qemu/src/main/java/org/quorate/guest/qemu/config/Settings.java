package org.quorate.guest.qemu.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The keys of a configuration. Reading a key consumes it, so that {@link #finish} can refuse every key without a reader. */
final class Settings {
    /** Keys that the guest manager uses, or that control features without an effect on a running guest. */
    private static final String WITHOUT_EFFECT = "description|digest|tags|onboot|startup|protection|template|lock"
            + "|parent|snaptime|unused[0-9]+|vmstatestorage|migrate_speed|migrate_downtime|hookscript|keephugepages";

    interface Parser<T> {
        T parse(String value) throws InvalidSetting;
    }

    private final Map<String, String> values;
    private final SortedMap<String, String> problems = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    Settings(Map<String, String> values) {
        this.values = new TreeMap<>(values);
    }

    /** Returns the parsed value; empty if the key is absent or has a problem, which is then recorded. */
    <T> Optional<T> read(String key, Parser<T> parser) {
        var value = values.remove(key);
        if (value == null) {
            return Optional.empty();
        }
        try {
            if (value.chars().anyMatch(c -> c != '\t' && Character.isISOControl(c))) {
                throw new InvalidSetting("the value contains a control character; remove it");
            }
            return Optional.of(parser.parse(value));
        } catch (InvalidSetting e) {
            refuse(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    boolean flag(String key, boolean fallback) {
        return read(key, value -> Fields.bool("the value", value)).orElse(fallback);
    }

    int number(String key, int minimum, int maximum, int fallback) {
        return read(key, value -> Fields.integer("the value", value, minimum, maximum))
                .orElse(fallback);
    }

    Optional<String> choice(String key, String... choices) {
        return read(key, value -> Fields.oneOf("the value", value, List.of(choices)));
    }

    Optional<String> matching(String key, String pattern, String rule) {
        return read(key, value -> Fields.matching("the value", value, pattern, rule));
    }

    /** Consumes a key if its value matches, and returns whether it did. */
    boolean ignoreIf(String key, String pattern) {
        return values.getOrDefault(key, "").matches(pattern) && values.remove(key) != null;
    }

    /** Accepts any value of a key, with a note unless the value asks for nothing. */
    void withoutEffect(String key, String neutral, String reason) {
        if (!ignoreIf(key, neutral) && values.remove(key) != null) {
            note(key, "has no effect; " + reason);
        }
    }

    /** Records that the VM starts, but that a key does less than in Proxmox VE. */
    void note(String key, String text) {
        notes.add(key + ": " + text);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    void refuse(String key, String problem) {
        problems.putIfAbsent(key, problem);
    }

    /** Returns the problems by key. */
    SortedMap<String, String> finish() {
        values.keySet().stream()
                .filter(key -> !key.matches(WITHOUT_EFFECT))
                .forEach(key -> refuse(key, unsupported(key) + " is not supported; remove the key"));
        return problems;
    }

    private static String unsupported(String key) {
        return switch (key.replaceFirst("[0-9]+$", "")) {
            case "hostpci", "usb", "parallel" -> "device passthrough";
            case "vmstate", "runningcpu", "runningmachine", "running-nets-host-mtu" -> "resuming from saved memory";
            case "affinity" -> "pinning a VM to processors";
            default -> "this setting";
        };
    }
}

package org.quorate.pve.formats;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A setting that names a volume, such as {@code scsi0: local:100/vm-100-disk-0.raw,size=32G}. The options are not validated.
 *
 * @param key the setting, such as {@code scsi0}, {@code rootfs} or {@code unused0}
 * @param volume a volume ID, a host path, {@code none} for an empty drive, or {@code cdrom} for the host's drive
 * @param options the other parts, sorted by name
 */
public record GuestDisk(String key, String volume, Map<String, String> options) {
    private static final Pattern VM_KEYS =
            Pattern.compile("(ide|sata|scsi|virtio|efidisk|tpmstate|unused)[0-9]+|vmstate|cdrom");
    private static final Pattern CONTAINER_KEYS = Pattern.compile("(mp|unused)[0-9]+|rootfs");
    private static final Pattern GIBIBYTES = Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,9})?");
    private static final Pattern CLOUD_INIT = Pattern.compile("([0-9]+/)?vm-[0-9]+-cloudinit(\\.(raw|qcow2|vmdk))?");
    private static final String UNITS = "KMGT";

    /** Copies the options. */
    public GuestDisk {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /** Returns whether a key holds a volume. This includes CD drives, {@code unusedN} and the {@code vmstate} of a suspended guest. */
    public static boolean isDisk(GuestType type, String key) {
        return (type == GuestType.QEMU ? VM_KEYS : CONTAINER_KEYS).matcher(key).matches()
                && GuestKeys.names(type).contains(key);
    }

    /**
     * Parses a value. The volume is the part without {@code =}, or the part {@code file} or {@code volume}.
     *
     * @throws FormatException if the volume is missing, or a part is repeated or has no value
     */
    public static GuestDisk parse(String key, String value) throws FormatException {
        var parts = new TreeMap<String, String>();
        for (var part : value.split(",", -1)) {
            if (part.isBlank()) {
                continue;
            }
            int equals = part.indexOf('=');
            var name = equals < 0 ? "volume" : part.substring(0, equals).strip();
            var text = part.substring(equals + 1).strip();
            name = name.equals("file") ? "volume" : name;
            if (text.isEmpty()) {
                throw new FormatException(key + ": " + name + " needs a value");
            }
            if (parts.put(name, text) != null) {
                throw new FormatException(key + ": " + name + " is given twice; use VOLUME,OPTION=VALUE,...");
            }
        }
        var volume = parts.remove("volume");
        if (volume == null) {
            throw new FormatException(key + ": the volume is missing; use STORAGE:NAME,OPTION=VALUE,...");
        }
        return new GuestDisk(key, volume, parts);
    }

    /**
     * Parses all settings that hold a volume, in the order of their keys.
     *
     * @throws FormatException if one of them is invalid
     */
    public static List<GuestDisk> all(GuestType type, Map<String, ?> settings) throws FormatException {
        var disks = new ArrayList<GuestDisk>();
        for (var setting : new TreeMap<>(settings).entrySet()) {
            if (isDisk(type, setting.getKey())) {
                disks.add(parse(setting.getKey(), String.valueOf(setting.getValue())));
            }
        }
        return List.copyOf(disks);
    }

    /** Returns whether this is a CD drive. */
    public boolean isCdrom() {
        return key.equals("cdrom") || "cdrom".equals(options.get("media"));
    }

    /** Returns whether this is a cloud-init drive, or the request {@code STORAGE:cloudinit} for one. Each start generates its content. */
    public boolean isCloudInit() {
        var name = volumeId().map(VolumeId::name).orElse("");
        return name.equals("cloudinit")
                || (isCdrom() && CLOUD_INIT.matcher(name).matches());
    }

    /** Returns whether the volume is detached from the guest. */
    public boolean isUnused() {
        return key.startsWith("unused");
    }

    /** Returns whether the drive has no medium. */
    public boolean isEmpty() {
        return volume.equals("none");
    }

    /** Returns whether the volume is a file, directory or device of the host. */
    public boolean isHostPath() {
        return volume.startsWith("/");
    }

    /** Returns the ID of a volume on a storage. */
    public Optional<VolumeId> volumeId() {
        return VolumeId.parse(volume);
    }

    /** Returns the size in bytes, if the volume has the form {@code STORAGE:GiB} and so requests a new one. It is rounded up to whole MiB, because direct I/O needs whole blocks. */
    public OptionalLong requestedBytes() {
        var size = volumeId().map(VolumeId::name).filter(GIBIBYTES.asMatchPredicate());
        if (size.isEmpty()) {
            return OptionalLong.empty();
        }
        var mebibytes = new BigDecimal(size.get()).multiply(BigDecimal.valueOf(1024));
        return OptionalLong.of(mebibytes.setScale(0, RoundingMode.CEILING).longValueExact() << 20);
    }

    /** Returns a boolean option, such as {@code shared} or {@code replicate}; the fallback if it is absent or invalid. */
    public boolean flag(String option, boolean fallback) {
        return Optional.ofNullable(options.get(option)).flatMap(Values::bool).orElse(fallback);
    }

    /** Returns the option {@code size} in bytes, if it has the form that {@link #withSize} writes. */
    public OptionalLong size() {
        var text = options.getOrDefault("size", "");
        return text.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(text)) : VolumeSize.parse(text);
    }

    /** Returns a copy with another volume. */
    public GuestDisk withVolume(String other) {
        return new GuestDisk(key, other, options);
    }

    /** Returns a copy with an option; an empty value removes it. */
    public GuestDisk withOption(String name, String value) {
        var changed = new TreeMap<>(options);
        changed.compute(name, (_, _) -> value.isEmpty() ? null : value);
        return new GuestDisk(key, volume, changed);
    }

    /** Returns a copy with the option {@code size}, in the largest unit that states it exactly. */
    public GuestDisk withSize(long bytes) {
        int unit = bytes == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(bytes) / 10, UNITS.length());
        return withOption("size", (bytes >> (10 * unit)) + (unit == 0 ? "" : UNITS.substring(unit - 1, unit)));
    }

    /** Returns the value of the setting: the volume, then the options. */
    public String format() {
        var text = new StringBuilder(volume.contains("=") ? "volume=" + volume : volume);
        options.forEach(
                (name, value) -> text.append(',').append(name).append('=').append(value));
        return text.toString();
    }
}

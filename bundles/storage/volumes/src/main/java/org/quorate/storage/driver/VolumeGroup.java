package org.quorate.storage.driver;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.driver.StorageTools.Program;

/** Runs LVM's commands on one volume group. Callers pass only validated volume names. */
record VolumeGroup(String name, StorageTools programs) {
    static final String NAME = "[A-Za-z0-9_+][A-Za-z0-9_.+-]*";

    private static final Program LVM = new Program("lvm", "lvm2");
    private static final Program BLKDISCARD = new Program("blkdiscard", "util-linux", true);

    /** Short enough for a listing and a change to finish before the cluster lock expires. */
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    /** The caller's own timeout, which depends on the size, expires earlier. */
    private static final Duration ZERO_TIMEOUT = Duration.ofDays(365);

    private static final int SECTOR_BYTES = 512;

    /** One row of {@code lvs}. */
    record LogicalVolume(String name, long bytes, String attributes, List<String> tags, Instant created) {
        boolean isThin() {
            return attributes.startsWith("V") || attributes.startsWith("t");
        }

        boolean isOpen() {
            return attributes.startsWith("o", 5);
        }
    }

    static VolumeGroup of(StorageSettings storage, StorageTools programs) throws StorageException {
        return new VolumeGroup(Keys.required(storage, "vgname", NAME, "the name of a volume group"), programs);
    }

    Path device(String volume) {
        return Path.of("/dev", name, volume);
    }

    StorageUsage usage() throws StorageException, InterruptedException {
        var rows = report("vgs", "vg_size,vg_free", "[0-9]{1,18};[0-9]{1,18}");
        if (rows.size() != 1) {
            throw new StorageException("LVM reports " + rows.size() + " volume groups named " + name + "; check vgs");
        }
        long total = Long.parseLong(rows.getFirst().get(0));
        long free = Long.parseLong(rows.getFirst().get(1));
        return new StorageUsage(total, total - free, free);
    }

    List<String> names() throws StorageException, InterruptedException {
        return volumes().stream().map(LogicalVolume::name).toList();
    }

    /** Returns the physical extents of a volume, as {@code DEVICE:FIRST-LAST}. */
    List<String> extents(String volume) throws StorageException, InterruptedException {
        var rows = report("lvs", "seg_pe_ranges", "/\\S+:[0-9]+-[0-9]+", select("lv_name", volume));
        if (rows.isEmpty()) {
            throw Failures.missing(volume);
        }
        return rows.stream().map(List::getFirst).toList();
    }

    static String select(String column, String value) {
        return "--select=" + column + "=\"" + value + "\"";
    }

    List<LogicalVolume> volumes(String... options) throws StorageException, InterruptedException {
        return report(
                        "lvs",
                        "lv_name,lv_size,lv_attr,lv_tags,lv_time",
                        "[^;]+;[0-9]{1,18};[^;]+;[^;]*;[0-9]{0,12}",
                        options)
                .stream()
                .map(row -> new LogicalVolume(
                        row.get(0),
                        Long.parseLong(row.get(1)),
                        row.get(2),
                        List.of(row.get(3).split(",")),
                        Instant.ofEpochSecond(Long.parseLong("0" + row.get(4)))))
                .toList();
    }

    List<List<String>> report(String command, String columns, String rowPattern, String... options)
            throws StorageException, InterruptedException {
        var arguments = new ArrayList<>(List.of(
                command,
                "--noheadings",
                "--nosuffix",
                "--units=b",
                "--separator=;",
                "--config=report/time_format=\"%s\"",
                "--options=" + columns,
                name));
        arguments.addAll(List.of(options));
        var output = programs.run(LVM, TIMEOUT, arguments);
        var rows = new ArrayList<List<String>>();
        for (var line : output.lines()
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList()) {
            if (!line.matches(rowPattern)) {
                throw new StorageException(command + " printed the unexpected line '" + line + "'; check lvm.conf");
            }
            rows.add(List.of(line.split(";", -1)));
        }
        return rows;
    }

    /** Creates an inactive volume that no node activates when it boots. */
    void create(String volume, long bytes, List<String> tags) throws StorageException, InterruptedException {
        var arguments = new ArrayList<>(List.of(
                "lvcreate",
                "--activate=n",
                "--setautoactivation=n",
                "--zero=n",
                "--wipesignatures=n",
                "--size=" + sectors(bytes),
                "--name=" + volume));
        tags.forEach(tag -> arguments.add("--addtag=" + tag));
        arguments.add(name);
        programs.run(LVM, TIMEOUT, arguments);
    }

    /** Creates a thin volume like {@link #create}. For those, {@code lvcreate} refuses {@code --setautoactivation}. */
    void createThin(String pool, String volume, long bytes, String tag) throws StorageException, InterruptedException {
        lvm(
                "lvcreate",
                "--activate=n",
                "--thinpool=" + pool,
                "--virtualsize=" + sectors(bytes),
                "--name=" + volume,
                "--addtag=" + tag,
                name);
        try {
            change(volume, "--setautoactivation=n");
        } catch (StorageException | InterruptedException e) {
            remove(volume);
            throw e;
        }
    }

    /** Grows a volume, using only the given physical extents if there are any. */
    void extend(String volume, long bytes, List<String> extents) throws StorageException, InterruptedException {
        var arguments = new ArrayList<>(List.of("lvextend", "--size=" + sectors(bytes), name + "/" + volume));
        arguments.addAll(extents);
        programs.run(LVM, TIMEOUT, arguments);
    }

    private static String sectors(long bytes) {
        return Math.ceilDiv(bytes, SECTOR_BYTES) + "s";
    }

    void rename(String volume, String newName) throws StorageException, InterruptedException {
        lvm("lvrename", name, volume, newName);
    }

    /** Also activates a template or a clone that Proxmox VE has marked to be skipped. */
    void activateThin(String volume) throws StorageException, InterruptedException {
        lvm("lvchange", "--activate=y", "--ignoreactivationskip", name + "/" + volume);
    }

    void change(String volume, String option) throws StorageException, InterruptedException {
        lvm("lvchange", option, name + "/" + volume);
    }

    /** Activates a volume. If it was active, reloads its extents, which another node may have changed. */
    void activate(String volume) throws StorageException, InterruptedException {
        change(volume, "--activate=y");
        change(volume, "--refresh");
    }

    void deactivate(String volume) throws StorageException, InterruptedException {
        change(volume, "--activate=n");
    }

    /** Overwrites an active volume. The kernel offloads this to a device that supports it. */
    void zero(String volume) throws StorageException, InterruptedException {
        programs.run(
                BLKDISCARD,
                ZERO_TIMEOUT,
                List.of("--zeroout", "--force", device(volume).toString()));
    }

    void remove(String volume) throws StorageException, InterruptedException {
        lvm("lvremove", "--yes", name + "/" + volume);
    }

    /** Removes a volume, and leaves the content of its extents unchanged. */
    void release(String volume) throws StorageException, InterruptedException {
        lvm("lvremove", "--yes", name + "/" + volume, "--config=devices/issue_discards=0");
    }

    private String lvm(String... arguments) throws StorageException, InterruptedException {
        return programs.run(LVM, TIMEOUT, List.of(arguments));
    }
}

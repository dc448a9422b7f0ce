package org.quorate.guest.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.support.Programs;

/** Finds the files that {@code cicustom} and {@code hookscript} name, and runs the latter. */
record Snippets(GuestHost host, GuestId guest) {
    private static final String HOOK = "hookscript";
    private static final Duration PRE_START_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration HOOK_TIMEOUT = Duration.ofSeconds(20);

    /** Returns the parts of {@code cicustom}, with keys such as {@code cicustom.user}. The runtime checks its syntax. */
    static List<GuestDisk> custom(String value) {
        return Settings.parts(value).stream()
                .map(part -> part.split("=", 2))
                .filter(pair -> pair.length == 2)
                .map(pair -> new GuestDisk("cicustom." + pair[0], pair[1], Map.of()))
                .toList();
    }

    /** Returns the files of {@code cicustom} by key. */
    Map<String, Volume> find(Map<String, String> settings) throws GuestException, InterruptedException {
        var files = new TreeMap<String, Volume>();
        for (var part : custom(settings.getOrDefault("cicustom", ""))) {
            files.put(part.key(), find(part.key(), part.volume()));
        }
        return files;
    }

    private Volume find(String key, String id) throws GuestException, InterruptedException {
        if (VolumeId.parse(id)
                .filter(volume -> volume.name().startsWith("snippets/"))
                .isEmpty()) {
            throw guest.error(Kind.INVALID, key + " must have the form STORAGE:snippets/FILE");
        }
        try {
            return host.volumes()
                    .find(id)
                    .orElseThrow(() -> guest.error(
                            Kind.INVALID,
                            key + ": " + id + " does not exist on node "
                                    + host.files().node() + "; copy the file there"));
        } catch (StorageException e) {
            throw guest.error(Kind.INVALID, key + ": " + e.getMessage());
        }
    }

    /** Returns the hook script of some settings, which must be executable. */
    Optional<Path> hook(Map<String, String> settings) throws GuestException, InterruptedException {
        var id = settings.get(HOOK);
        if (id == null) {
            return Optional.empty();
        }
        var path = find(HOOK, id).path();
        if (!Files.isExecutable(path)) {
            throw guest.error(Kind.INVALID, HOOK + ": " + id + " is not executable; run 'chmod +x " + path + "'");
        }
        return Optional.of(path);
    }

    /** Runs the hook script of a guest of this node. Only a failure of {@code pre-start} ends the operation. */
    void runHook(String phase, Consumer<String> log) throws GuestException, InterruptedException {
        boolean required = phase.equals("pre-start");
        try {
            var script = hook(host.files()
                    .read(guest, host.files().node())
                    .map(GuestFile::settings)
                    .orElse(Map.of()));
            if (script.isPresent()) {
                run(script.get(), phase, required ? PRE_START_TIMEOUT : HOOK_TIMEOUT, log);
            }
        } catch (GuestException e) {
            if (required) {
                throw e;
            }
            log.accept(String.valueOf(e.getMessage()));
            System.getLogger(Snippets.class.getName()).log(System.Logger.Level.WARNING, e.getMessage());
        }
    }

    private void run(Path script, String phase, Duration timeout, Consumer<String> log)
            throws GuestException, InterruptedException {
        try {
            var exit = Programs.command(script.toString(), Long.toString(guest.id()), phase)
                    .inRootDirectory()
                    .asWorkload()
                    .mergeErrors()
                    .truncateOutput(64 << 10)
                    .run(timeout);
            exit.output().lines().forEach(line -> log.accept(phase + ": " + line));
            if (exit.status() != 0) {
                throw new IOException("exit status " + exit.status());
            }
        } catch (IOException e) {
            throw guest.failure(HOOK + " " + script + " failed in " + phase, e);
        }
    }
}

package org.quorate.integration.surface;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The recordings of the releases, and the intended differences from them. */
record Releases(NavigableMap<Version, Recording> recordings, List<Correction> corrections) {
    static Releases read(Path surface) throws IOException {
        var recordings = new TreeMap<Version, Recording>();
        try (var directories = Files.newDirectoryStream(surface, "[0-9]*")) {
            for (var directory : directories) {
                recordings.put(Version.parse(directory.getFileName().toString()), Recording.read(directory));
            }
        }
        return new Releases(recordings, Correction.parse(Files.readString(surface.resolve("corrections.txt"))));
    }

    /**
     * Returns the differences of a build that no correction permits, each with its release. Where a release has itself broken an earlier
     * one, only the earlier one counts, because a build cannot agree with both.
     */
    List<String> breaks(Recording build) {
        return recordings.entrySet().stream()
                .flatMap(release -> {
                    var regressions = recordings.headMap(release.getKey()).entrySet().stream()
                            .flatMap(earlier -> uncorrected(earlier.getKey(), earlier.getValue(), release.getValue()))
                            .toList();
                    return uncorrected(release.getKey(), release.getValue(), build)
                            .filter(found -> regressions.stream().noneMatch(known -> known.includes(found)))
                            .map(found -> release.getKey() + "/" + found.file() + ": " + found);
                })
                .toList();
    }

    /** Returns the corrections that match no difference between their release and a build. */
    List<Correction> unusedCorrections(Recording build) {
        return corrections.stream()
                .filter(correction -> {
                    var release = recordings.get(Version.parse(correction.release()));
                    return release == null
                            || Difference.between(release, build).stream().noneMatch(correction::matches);
                })
                .toList();
    }

    private Stream<Difference> uncorrected(Version release, Recording recording, Recording later) {
        return Difference.between(recording, later).stream()
                .filter(difference -> corrections.stream()
                        .filter(correction ->
                                Version.parse(correction.release()).compareTo(release) >= 0)
                        .noneMatch(correction -> correction.matches(difference)));
    }
}

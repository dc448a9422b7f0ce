package org.quorate.pve.view;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.pve.formats.VolumeId;

/**
 * A volume ID or a host path on a line of a guest's configuration. The line can be in any section and need not be valid, because an invalid
 * line can still name a volume.
 *
 * @param storage the text before the colon, which need not be a storage; empty for a host path
 * @param shared whether the line states that all nodes see the volume, whatever its storage says
 */
public record VolumeReference(String key, String name, String storage, boolean shared) {
    private static final Pattern OPTION = Pattern.compile("^[a-z_]+=");

    /** White space, and the invisible characters that come with pasted text. */
    private static final Pattern EDGES =
            Pattern.compile("^[\\s\\p{Z}\\p{C}]++|(?<![\\s\\p{Z}\\p{C}])[\\s\\p{Z}\\p{C}]++$");

    private static final Pattern SHARED = Pattern.compile("(?i)shared=(1|on|yes|true)");

    /** Returns the references in the value of a setting. */
    static List<VolumeReference> in(String key, String value) {
        if (value.indexOf(':') < 0 && value.indexOf('/') < 0) {
            return List.of();
        }
        var parts = Stream.of(value.split(","))
                .map(part -> EDGES.matcher(part).replaceAll(""))
                .toList();
        boolean shared = parts.stream().anyMatch(SHARED.asMatchPredicate());
        // A path can contain a comma.
        return Stream.concat(parts.stream(), Stream.of(value).filter(whole -> whole.startsWith("/")))
                .map(part -> OPTION.matcher(part).replaceFirst(""))
                .distinct()
                .flatMap(name -> (name.startsWith("/")
                                ? Optional.of("")
                                : VolumeId.parse(name).map(VolumeId::storage))
                        .map(storage -> new VolumeReference(key, name, storage, shared)).stream())
                .toList();
    }
}

package org.quorate.guest.lxc;

import java.util.Comparator;
import java.util.List;

/** Maps the user and group IDs of a container to those of the host. A privileged container has no ranges. */
record IdMap(List<Range> ranges) {
    static final IdMap UNPRIVILEGED =
            new IdMap(List.of(new Range("u", 0, 100_000, 65_536), new Range("g", 0, 100_000, 65_536)));

    /** One line of {@code lxc.idmap}; the kind is {@code u} or {@code g}. */
    record Range(String kind, long container, long host, long count) {
        static Range parse(String text) throws SettingException {
            var parts = Syntax.matching(
                            "lxc.idmap",
                            text,
                            "[ug]([ \t]+[0-9]{1,10}){3}",
                            "u or g and three numbers, such as u 0 100000 65536")
                    .split("[ \t]+", -1);
            return new Range(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]));
        }

        String format(String separator) {
            return kind + separator + container + separator + host + separator + count;
        }

        /** Returns whether the lines of {@code /etc/subuid} or {@code /etc/subgid} delegate the range to root. */
        boolean isDelegated(List<String> lines) {
            long next = host;
            var delegated = lines.stream()
                    .filter(line -> line.matches("(root|0):[0-9]{1,10}:[0-9]{1,10}"))
                    .map(line -> line.split(":", -1))
                    .sorted(Comparator.comparingLong(parts -> Long.parseLong(parts[1])))
                    .toList();
            for (var parts : delegated) {
                long first = Long.parseLong(parts[1]);
                if (first <= next) {
                    next = Math.max(next, first + Long.parseLong(parts[2]));
                }
            }
            return next >= host + count;
        }
    }

    boolean isPrivileged() {
        return ranges.isEmpty();
    }

    boolean mapsRoot() {
        return ranges.stream()
                        .filter(range -> range.container() == 0)
                        .map(Range::kind)
                        .distinct()
                        .count()
                == 2;
    }

    int rootUser() {
        return root("u");
    }

    int rootGroup() {
        return root("g");
    }

    private int root(String kind) {
        return ranges.stream()
                .filter(range -> range.kind().equals(kind) && range.container() == 0)
                .mapToInt(range -> (int) range.host())
                .findFirst()
                .orElse(0);
    }
}

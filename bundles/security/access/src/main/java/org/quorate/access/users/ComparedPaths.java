package org.quorate.access.users;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.access.UserConfig;

/**
 * Selects the few paths on which two versions of an account's privileges must be compared with those of a caller. Privileges change only at the
 * paths of ACL entries, directly below them, and at the members of pools.
 */
final class ComparedPaths {
    /** The pools of a guest or storage in both versions. {@code area} is {@code /vms} or {@code /storage}. */
    private record Placement(String area, List<String> poolsBefore, List<String> poolsAfter) {}

    /** The members with one placement. They have the same privileges, except for those that ACL entries name. */
    private static final class Members {
        private final List<String> paths = new ArrayList<>();
        private final Map<String, List<String>> namedBySubject = new HashMap<>();

        Set<String> distinctFor(Set<String> subjects) {
            var distinct = new HashSet<String>();
            subjects.forEach(subject -> distinct.addAll(namedBySubject.getOrDefault(subject, List.of())));
            paths.stream().filter(path -> !distinct.contains(path)).findFirst().ifPresent(distinct::add);
            return distinct;
        }
    }

    private final Set<String> callerSubjects;
    private final List<Permissions> versions;
    private final Map<String, Members> membersByPath = new HashMap<>();

    /** By the paths whose roles they inherit: their area and their pools. */
    private final NavigableMap<String, List<Members>> all = new TreeMap<>();

    /** The same for the members that join or leave a pool. */
    private final NavigableMap<String, List<Members>> moved = new TreeMap<>();

    ComparedPaths(String caller, Permissions before, Permissions after) {
        callerSubjects = before.subjectsOf(caller);
        versions = List.of(before, after);
        var paths = new TreeSet<>(before.poolsByMember().keySet());
        paths.addAll(after.poolsByMember().keySet());
        var placements = new LinkedHashMap<Placement, Members>();
        for (var path : paths) {
            var placement = new Placement(
                    path.substring(0, path.indexOf('/', 1)),
                    before.poolsByMember().getOrDefault(path, List.of()),
                    after.poolsByMember().getOrDefault(path, List.of()));
            var members = placements.computeIfAbsent(placement, _ -> new Members());
            members.paths.add(path);
            membersByPath.put(path, members);
        }
        placements.forEach(this::index);
        versions.forEach(version -> version.rules().forEach(rule -> {
            var members = membersByPath.get(rule.path());
            if (members != null) {
                members.namedBySubject
                        .computeIfAbsent(rule.subject(), _ -> new ArrayList<>())
                        .add(rule.path());
            }
        }));
    }

    private void index(Placement placement, Members members) {
        var sources = new HashSet<>(placement.poolsBefore());
        sources.addAll(placement.poolsAfter());
        for (var pool : sources) {
            all.computeIfAbsent(pool, _ -> new ArrayList<>()).add(members);
            if (!placement.poolsBefore().equals(placement.poolsAfter())) {
                moved.computeIfAbsent(pool, _ -> new ArrayList<>()).add(members);
            }
        }
        all.computeIfAbsent(placement.area(), _ -> new ArrayList<>()).add(members);
    }

    /** Returns whether the path is that of a guest or storage in a pool. */
    boolean isMember(String path) {
        return membersByPath.containsKey(path);
    }

    /** Returns the paths of the ACL entries that apply to an account. */
    Set<String> scopeOf(String account) {
        var paths = new HashSet<String>();
        if (UserConfig.userOf(account).equals(UserConfig.ROOT)) {
            paths.add("/");
        }
        for (var version : versions) {
            version.subjectsOf(account)
                    .forEach(subject -> paths.addAll(version.entriesOf(subject).keySet()));
        }
        return paths;
    }

    /** Returns the paths that represent everything which inherits from one of the roots, and the members that move between the account's pools. */
    SortedSet<String> select(String account, Set<String> roots) {
        var own = new HashSet<String>();
        versions.forEach(version -> own.addAll(version.subjectsOf(account)));
        var subjects = new HashSet<>(own);
        subjects.addAll(callerSubjects);
        var paths = inheriting(subjects, roots);
        if (!moved.isEmpty()) {
            Stream.concat(Stream.of("/").filter(root -> hasEntry(own, root)), entryPaths(own, "/pool"))
                    .flatMap(root -> within(moved, root))
                    .flatMap(entry -> entry.getValue().stream())
                    .distinct()
                    .forEach(same -> paths.addAll(same.distinctFor(subjects)));
        }
        return paths;
    }

    /** Returns the paths that represent, for the caller alone, everything which inherits from the root. */
    Set<String> selectForCaller(String root) {
        return inheriting(callerSubjects, Set.of(root));
    }

    private SortedSet<String> inheriting(Set<String> subjects, Set<String> roots) {
        var entries = new HashSet<>(roots);
        var members = new HashSet<Members>();
        for (var root : roots) {
            entryPaths(subjects, root).forEach(entries::add);
            within(all, root).forEach(entry -> members.addAll(entry.getValue()));
        }
        var paths = new TreeSet<>(entries);
        entries.forEach(path -> paths.add(UserConfig.normalize(path + Permissions.BELOW)));
        members.forEach(same -> paths.addAll(same.distinctFor(subjects)));
        return paths;
    }

    private boolean hasEntry(Collection<String> subjects, String path) {
        return versions.stream()
                .anyMatch(version -> subjects.stream()
                        .anyMatch(subject -> version.entriesOf(subject).containsKey(path)));
    }

    private Stream<String> entryPaths(Collection<String> subjects, String root) {
        return versions.stream()
                .flatMap(version -> subjects.stream().map(version::entriesOf))
                .flatMap(entries -> within(entries, root))
                .map(Map.Entry::getKey);
    }

    /** Returns the entries for a path and for the paths below it. */
    private static <T> Stream<Map.Entry<String, T>> within(NavigableMap<String, T> byPath, String root) {
        var parts = root.equals("/")
                ? List.of(byPath)
                : List.of(
                        byPath.subMap(root, true, root, true),
                        byPath.subMap(root + '/', true, root + (char) ('/' + 1), false));
        return parts.stream().flatMap(part -> part.entrySet().stream());
    }
}

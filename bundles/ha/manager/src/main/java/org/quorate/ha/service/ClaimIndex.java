package org.quorate.ha.service;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.pve.view.DirectoryIndex;
import org.quorate.tree.TreeSnapshot;

/** Keeps the claims of all services, and parses only those that have changed. Thread safe. */
final class ClaimIndex {
    static final String DIRECTORY = "ha/claims";

    /** A file with another name is still being written, and a directory without a colon is not that of a service. */
    private static final Pattern PATH = Pattern.compile(DIRECTORY + "/([^/]*:[^/]*)/([^./]+)\\.([0-9a-f-]{36})");

    private final DirectoryIndex<SortedMap<String, List<Claim>>> index =
            new DirectoryIndex<>(DIRECTORY, PATH.asMatchPredicate(), Collections.emptySortedMap(), ClaimIndex::apply);

    /** Returns the claims by service, the oldest first. */
    Map<String, List<Claim>> in(TreeSnapshot snapshot) {
        return index.in(snapshot);
    }

    private static SortedMap<String, List<Claim>> apply(
            SortedMap<String, List<Claim>> before, List<DirectoryIndex.Change> changes) {
        var after = new TreeMap<>(before);
        for (var change : changes) {
            var name = PATH.matcher(change.path()).results().findFirst().orElseThrow();
            var place = new Place(name.group(2), name.group(3));
            var claims = new ArrayList<>(after.getOrDefault(name.group(1), List.of()));
            claims.removeIf(claim -> claim.isOf(place));
            change.file()
                    .ifPresent(file -> claims.add(new Claim(
                            place.node(), place.boot(), file.version(), Documents.readOptions(file.content()))));
            // All nodes must find the same oldest claim, in whatever order they have read the changes.
            claims.sort(
                    Comparator.comparingLong(Claim::version).thenComparing(claim -> claim.node() + "." + claim.boot()));
            after.compute(name.group(1), (_, _) -> claims.isEmpty() ? null : List.copyOf(claims));
        }
        return Collections.unmodifiableSortedMap(after);
    }
}

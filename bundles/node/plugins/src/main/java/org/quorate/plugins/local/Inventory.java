package org.quorate.plugins.local;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.quorate.plugins.local.LocalPlugins.Installed;

/**
 * What the manager knew after its last change. Combined with the current state of the framework, it yields the list of plugins.
 *
 * @param candidates by symbolic name, in order of precedence
 * @param problems why candidates do not run
 * @param refused the files that failed the checks, with the reasons
 * @param idle why a candidate without a problem is not installed
 */
record Inventory(
        Map<String, List<Candidate>> candidates,
        Map<Candidate, String> problems,
        Map<JarStore.StoredFile, String> refused,
        String idle) {
    static final Inventory EMPTY = new Inventory(Map.of(), Map.of(), Map.of(), "");

    List<Installed> list(List<Bundle> bundles) {
        var byName = new HashMap<String, Bundle>();
        bundles.forEach(bundle -> byName.putIfAbsent(Bundles.name(bundle), bundle));
        var rows = new TreeMap<String, Installed>();
        byName.forEach((name, bundle) -> {
            if (Bundles.isManaged(bundle) || Health.fault(bundle).isPresent()) {
                rows.put(name, running(bundle, ""));
            }
        });
        candidates.forEach((name, all) -> rows.put(name, row(all.getFirst(), byName.get(name))));
        refused.forEach((file, reason) -> {
            var fileName = file.path().getFileName().toString();
            if (file.source() != Source.LAST_HEALTHY) {
                var name = file.source() == Source.DEPLOY ? fileName : fileName.replaceFirst("\\.jar$", "");
                rows.put(
                        name,
                        new Installed(name, "", "", "failed", file.source().label(), reason));
            }
        });
        return List.copyOf(rows.values());
    }

    private Installed row(Candidate first, @Nullable Bundle bundle) {
        var problem = problems.get(first);
        boolean runs =
                bundle != null && Bundles.sha256(bundle).equals(first.jar().sha256());
        if (bundle != null && (runs || (Bundles.isManaged(bundle) && problem == null))) {
            return running(bundle, unused(first));
        }
        if (bundle != null && problem != null && first.source() != Source.CLUSTER) {
            return running(
                    bundle,
                    "version " + first.jar().version() + " in "
                            + first.origin().path().getFileName() + " was refused: " + problem);
        }
        return new Installed(
                first.name(),
                first.jar().version().toString(),
                first.source() == Source.CLUSTER ? first.jar().sha256() : "",
                problem == null ? "stopped" : "failed",
                first.source().label(),
                problem == null ? idle : problem);
    }

    /** Names the files in the deploy directory that lose to another JAR of the same bundle. */
    private String unused(Candidate first) {
        return candidates.getOrDefault(first.name(), List.of()).stream()
                .filter(other -> other.source() == Source.DEPLOY && !other.equals(first))
                .map(other -> other.origin().path().getFileName() + " is not used")
                .collect(Collectors.joining("; "));
    }

    private Installed running(Bundle bundle, String note) {
        var sha256 = Bundles.sha256(bundle);
        var source = candidates.getOrDefault(Bundles.name(bundle), List.of()).stream()
                .filter(candidate -> candidate.jar().sha256().equals(sha256))
                .map(Candidate::source)
                .findFirst()
                .orElse(Source.DEPLOY);
        var fault = Health.fault(bundle);
        boolean started =
                Bundles.isStarted(bundle) || (Bundles.isFragment(bundle) && bundle.getState() == Bundle.RESOLVED);
        var detail = Stream.of(fault.orElse(""), note, source == Source.COMMAND ? "installed with bundle:update" : "")
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        return new Installed(
                Bundles.name(bundle),
                bundle.getVersion().toString(),
                source == Source.CLUSTER ? sha256 : "",
                !started ? "stopped" : fault.isPresent() ? "faulty" : "active",
                Bundles.isManaged(bundle) ? source.label() : "built-in",
                detail);
    }
}

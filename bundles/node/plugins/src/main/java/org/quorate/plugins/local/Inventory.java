package org.quorate.plugins.local;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        var units = bundles.stream().collect(Collectors.groupingBy(Bundles::pluginName));
        var rows = new TreeMap<String, Installed>();
        units.forEach((name, unit) -> {
            if (Bundles.isManaged(unit.getFirst())
                    || Health.fault(unit.getFirst()).isPresent()) {
                rows.put(name, running(unit, ""));
            }
        });
        candidates.forEach((name, all) -> rows.put(
                name,
                Products.owner(name, bundles)
                        .map(head -> notRunning(
                                all.getFirst(),
                                "replaced",
                                "the product " + Bundles.describe(head) + " runs in its place"))
                        .orElseGet(() -> row(all.getFirst(), units.getOrDefault(name, List.of())))));
        refused.forEach((file, reason) -> {
            var fileName = file.path().getFileName().toString();
            if (file.source() != Source.LAST_HEALTHY) {
                var name = file.source() == Source.DEPLOY ? fileName : fileName.replaceFirst("\\.jar$", "");
                rows.put(
                        name,
                        new Installed(name, "", "", "failed", file.source().label(), reason, ""));
            }
        });
        return List.copyOf(rows.values());
    }

    private Installed row(Candidate first, List<Bundle> unit) {
        var bundle = unit.isEmpty() ? null : unit.getFirst();
        var problem = problems.get(first);
        boolean runs =
                bundle != null && Bundles.sha256(bundle).equals(first.jar().sha256());
        if (bundle != null && (runs || (Bundles.isManaged(bundle) && problem == null))) {
            return running(unit, unused(first));
        }
        if (bundle != null && problem != null && first.source() != Source.CLUSTER) {
            return running(
                    unit,
                    "version " + first.jar().version() + " in "
                            + first.origin().path().getFileName() + " was refused: " + problem);
        }
        return problem == null ? notRunning(first, "stopped", idle) : notRunning(first, "failed", problem);
    }

    private static Installed notRunning(Candidate first, String state, String detail) {
        return new Installed(
                first.name(),
                first.jar().version().toString(),
                first.source() == Source.CLUSTER ? first.jar().sha256() : "",
                state,
                first.source().label(),
                detail,
                "");
    }

    /** Names the files in the deploy directory that lose to another JAR of the same bundle. */
    private String unused(Candidate first) {
        return candidates.getOrDefault(first.name(), List.of()).stream()
                .filter(other -> other.source() == Source.DEPLOY && !other.equals(first))
                .map(other -> other.origin().path().getFileName() + " is not used")
                .collect(Collectors.joining("; "));
    }

    /** The first bundle is the plugin, or the head of the product whose parts follow. */
    private Installed running(List<Bundle> unit, String note) {
        var bundle = unit.getFirst();
        var sha256 = Bundles.sha256(bundle);
        var origin = candidates.getOrDefault(Bundles.pluginName(bundle), List.of()).stream()
                .filter(candidate -> candidate.jar().sha256().equals(sha256))
                .findFirst();
        var source = origin.map(Candidate::source).orElse(Source.DEPLOY);
        var singletons =
                unit.stream().map(Singletons::state).toList(); // before the faults, which an activation reports first
        var fault = unit.stream()
                .flatMap(
                        member -> Health.fault(member)
                                .map(text -> Bundles.isPart(member) ? Bundles.name(member) + ": " + text : text)
                                .stream())
                .findFirst()
                .or(() ->
                        origin.filter(candidate -> candidate.jar().isProduct()).map(problems::get));
        var stopped = unit.stream()
                .filter(member -> !Bundles.isStarted(member)
                        && !(Bundles.isFragment(member) && member.getState() == Bundle.RESOLVED))
                .toList();
        var details = new ArrayList<>(List.of(
                fault.orElse(""), note, source == Source.COMMAND ? "installed with 'quorate bundle update'" : ""));
        stopped.stream()
                .filter(Bundles::isPart)
                .forEach(part ->
                        details.add("run 'quorate bundle start " + part.getBundleId() + "' for " + Bundles.name(part)));
        origin.ifPresent(
                candidate -> Products.absent(candidate.jar(), unit).forEach(part -> details.add("without " + part)));
        details.removeIf(String::isEmpty);

        return new Installed(
                Bundles.pluginName(bundle),
                bundle.getVersion().toString(),
                source == Source.CLUSTER ? sha256 : "",
                !stopped.isEmpty() ? "stopped" : fault.isPresent() ? "faulty" : "active",
                Bundles.isManaged(bundle) ? source.label() : "built-in",
                String.join("; ", details),
                Stream.of("standby", "leading")
                        .filter(singletons::contains)
                        .findFirst()
                        .orElse(""));
    }
}

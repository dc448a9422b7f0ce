package org.quorate.shell.command;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.FrameworkWiring;

/** Explains why a bundle does not resolve, without trying to resolve it. */
record MissingRequirements(BundleContext context) {
    /** Returns at least one sentence. */
    List<String> of(Bundle bundle) {
        var revision = bundle.adapt(BundleRevision.class);
        var missing = revision == null
                ? List.<String>of()
                : revision.getDeclaredRequirements(null).stream()
                        .filter(MissingRequirements::isMandatory)
                        .flatMap(requirement -> problem(bundle, requirement).stream())
                        .toList();
        return missing.isEmpty()
                ? List.of("is not resolved, although each requirement has a provider; 'quorate bundle start "
                        + bundle.getBundleId() + "' resolves it or shows the conflict")
                : missing;
    }

    private static boolean isMandatory(BundleRequirement requirement) {
        var directives = requirement.getDirectives();
        return directives.getOrDefault("resolution", "mandatory").equals("mandatory")
                && directives.getOrDefault("effective", "resolve").equals("resolve");
    }

    private Optional<String> problem(Bundle bundle, BundleRequirement requirement) {
        var providers = context.getBundle(0).adapt(FrameworkWiring.class).findProviders(requirement).stream()
                .map(capability -> capability.getRevision().getBundle())
                .toList();
        if (providers.stream()
                .anyMatch(provider -> provider.equals(bundle) || provider.getState() != Bundle.INSTALLED)) {
            return Optional.empty();
        }
        var namespace = requirement.getNamespace();
        var filter = requirement.getDirectives().getOrDefault("filter", "");
        var name = find("\\(" + Pattern.quote(namespace) + "=([^)]*)\\)", filter);
        var needs = "needs "
                + name.map(value -> kind(namespace) + " " + value + range(filter))
                        .orElse("the capability " + namespace + " " + filter);
        if (!providers.isEmpty()) {
            return Optional.of(
                    needs + " from " + providers.getFirst().getSymbolicName() + ", which is not resolved either");
        }
        var others = name.map(value -> otherVersions(namespace, value)).orElse("");
        return Optional.of(needs + (others.isEmpty() ? ", which no bundle provides" : ", but only finds " + others));
    }

    private static String kind(String namespace) {
        return switch (namespace) {
            case BundleRevision.PACKAGE_NAMESPACE -> "package";
            case BundleRevision.BUNDLE_NAMESPACE -> "bundle";
            case BundleRevision.HOST_NAMESPACE -> "host bundle";
            case "osgi.ee" -> "runtime";
            default -> "capability " + namespace;
        };
    }

    private static String range(String filter) {
        return find("(?<!!)\\((?:bundle-)?version>?=([^)]*)\\)", filter)
                        .map(minimum -> " version " + minimum + (filter.contains("version>=") ? " or later" : ""))
                        .orElse("")
                + find("!\\((?:bundle-)?version>=([^)]*)\\)", filter)
                        .map(limit -> ", below " + limit)
                        .orElse("");
    }

    private String otherVersions(String namespace, String name) {
        return Arrays.stream(context.getBundles())
                .map(bundle -> bundle.adapt(BundleRevision.class))
                .filter(Objects::nonNull)
                .flatMap(revision -> revision.getDeclaredCapabilities(namespace).stream())
                .filter(capability -> name.equals(capability.getAttributes().get(namespace)))
                .map(capability -> "version "
                        + capability
                                .getAttributes()
                                .getOrDefault(
                                        "version", capability.getRevision().getVersion())
                        + " in " + capability.getRevision().getSymbolicName())
                .collect(Collectors.joining(", "));
    }

    private static Optional<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().map(match -> match.group(1));
    }
}

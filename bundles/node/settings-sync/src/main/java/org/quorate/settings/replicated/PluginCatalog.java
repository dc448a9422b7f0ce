package org.quorate.settings.replicated;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.quorate.containment.PluginOrigin;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.operations.OperationIndex;
import org.quorate.settings.replicated.SettingTypes.Described;

/** The declarations of the installed plugins. During an upgrade or a rollback, those of the version that started last apply. Not thread safe. */
final class PluginCatalog {
    /** The PIDs of the third-party bundles in the distribution. */
    private static final Pattern FRAMEWORK = Pattern.compile(
            "Jakartars\\w*RuntimeComponent|org\\.osgi\\..*|org\\.apache\\.felix\\.(http|fileinstall|scr|cm|log)(\\..*)?");

    private final LinkedHashMap<Bundle, PluginDeclarations> bundles = new LinkedHashMap<>();

    private final List<String> shipped;

    PluginCatalog(BundleContext context) {
        shipped = List.of(Objects.requireNonNullElse(context.getProperty("quorate.bundles"), "")
                .split(",", -1));
    }

    /** Returns whether a bundle neither belongs to the distribution nor replaces one that does. Thread safe. */
    boolean isPlugin(Bundle bundle) {
        var name = String.valueOf(bundle.getSymbolicName());
        return bundle.getBundleId() != 0 && !shipped.contains(name) && !isOwnBundle(name);
    }

    private static boolean isOwnBundle(String name) {
        return PluginOrigin.ofBundle(name, "").builtIn();
    }

    /** Returns whether a PID configures the node itself, so that only {@link TreeSettings} may change it. */
    static boolean isBuiltIn(String pid) {
        var base = SettingTypes.base(pid);
        return FRAMEWORK.matcher(base).matches()
                || Stream.iterate(base, name -> name.contains("."), name -> name.substring(0, name.lastIndexOf('.')))
                        .anyMatch(PluginCatalog::isOwnBundle)
                || OperationIndex.INSTALLED.entries().stream()
                        .anyMatch(entry ->
                                entry.kind().equals("pid") && entry.name().equals(base));
    }

    void starting(Bundle bundle, PluginDeclarations declarations) {
        bundles.putFirst(bundle, declarations);
    }

    void uninstalled(Bundle bundle) {
        bundles.remove(bundle);
    }

    /** A stopped bundle counts until another version starts, so that its settings do not change in between. */
    private Stream<PluginDeclarations> current() {
        var byName = new LinkedHashMap<String, PluginDeclarations>();
        bundles.forEach((bundle, declarations) -> {
            if ((bundle.getState() & (Bundle.STARTING | Bundle.ACTIVE)) != 0) {
                byName.putIfAbsent(declarations.name(), declarations);
            }
        });
        bundles.values().forEach(declarations -> byName.putIfAbsent(declarations.name(), declarations));
        return byName.values().stream();
    }

    /** Returns whether a plugin on this node uses a PID. */
    boolean has(String pid) {
        return current().anyMatch(bundle -> bundle.uses(pid)) && !isBuiltIn(pid);
    }

    /** Returns the PIDs that have a description or defaults. */
    List<String> pids() {
        return current()
                .flatMap(bundle -> Stream.of(
                        bundle.described().keySet(),
                        bundle.defaults().keySet(),
                        bundle.product().keySet()))
                .flatMap(Set::stream)
                .filter(pid -> SettingsFolder.isPid(pid) && !isBuiltIn(pid))
                .toList();
    }

    Optional<Described> described(String pid) {
        return current()
                .flatMap(bundle -> Stream.ofNullable(bundle.described().get(SettingTypes.base(pid))))
                .findFirst();
    }

    /** Returns the defaults of bundles and then those of products, each ordered by name so that all nodes agree. */
    List<Layer> defaults(String pid) {
        return current()
                .flatMap(bundle -> Stream.concat(
                        layer(Layer.Source.DEFAULT, bundle, pid, bundle.defaults()),
                        layer(Layer.Source.PRODUCT, bundle, pid, bundle.product())))
                .sorted(Comparator.comparing(Layer::source).thenComparing(Layer::place))
                .toList();
    }

    private static Stream<Layer> layer(
            Layer.Source source, PluginDeclarations bundle, String pid, Map<String, Map<String, Object>> byPid) {
        return Optional.ofNullable(byPid.get(pid)).stream()
                .map(values -> new Layer(source, "defaults of " + bundle.name() + " for " + pid, values));
    }

    /** Returns whether the Configurator may have taken a value from any installed version of a bundle. */
    boolean isBundleDefault(String pid, String key, Object value) {
        return bundles.values().stream()
                .anyMatch(bundle -> Objects.deepEquals(
                        bundle.defaults().getOrDefault(pid, Map.of()).get(key), value));
    }

    /** Returns the defaults that cannot apply. */
    List<Finding> problems() {
        return current()
                .flatMap(bundle -> Stream.concat(
                        bundle.problems().stream(),
                        bundle.product().keySet().stream()
                                .filter(pid -> isBuiltIn(pid) || !SettingsFolder.isPid(pid))
                                .map(pid -> "the defaults of " + bundle.name() + " for " + pid
                                        + " are ignored, because that is not the PID of a plugin")))
                .map(problem -> Finding.ofCluster(Severity.WARNING, problem, "ask the vendor to correct the plugin"))
                .toList();
    }

    /** Returns the ids of the installed bundles that use a PID. */
    Set<Long> users(String pid) {
        return bundles.entrySet().stream()
                .filter(bundle -> bundle.getValue().uses(pid))
                .map(bundle -> bundle.getKey().getBundleId())
                .collect(Collectors.toSet());
    }
}

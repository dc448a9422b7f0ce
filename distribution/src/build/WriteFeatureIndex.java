import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.felix.framework.Felix;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.framework.wiring.FrameworkWiring;

/**
 * Writes {@code lib/features.tsv} from the {@code Quorate-Feature} headers in {@code system/}. A library belongs to each feature whose
 * bundles are wired to it. A bundle with the attribute {@code passive} also runs if {@code --passive} omits its feature.
 * Arguments: the distribution, and a directory for the framework's cache.
 */
final class WriteFeatureIndex {
    private static final Pattern ATTRIBUTE = Pattern.compile(";\\s*(\\w+)=(?:\"([^\"]*)\"|([^;]*))");
    private static final List<String> ATTRIBUTES = List.of("description", "requires", "traits", "libraries", "start", "passive");
    private static final List<String> PHASES = List.of("EARLY", "NORMAL", "LATE");

    private final Map<String, Jar> jars = new TreeMap<>();

    /** The header of the bundle that describes each feature. */
    private final Map<String, Map<String, String>> features = new TreeMap<>();

    private record Jar(String file, Bundle bundle, Map<String, String> header, Set<String> features, TreeSet<Integer> phases) {}

    void main(String[] arguments) throws Exception {
        var distribution = Path.of(arguments[0]);
        var felix = new Felix(Map.of(
                Constants.FRAMEWORK_STORAGE, arguments[1],
                Constants.FRAMEWORK_STORAGE_CLEAN, Constants.FRAMEWORK_STORAGE_CLEAN_ONFIRSTINIT));
        felix.init();
        try (var files = Files.list(distribution.resolve("system"))) {
            for (var file : files.sorted().toList()) {
                add(file, felix.getBundleContext().installBundle("reference:" + file.toUri()));
            }
            felix.adapt(FrameworkWiring.class).resolveBundles(null);
            for (var jar : jars.values()) {
                if (!jar.header().isEmpty()) {
                    assign(jar, jar.header().get("name"), phase(jar.header()));
                }
                if (jar.header().containsKey("passive")) {
                    assign(jar, "passive", phase(jar.header()));
                }
            }
            Files.write(distribution.resolve("lib/features.tsv"), lines());
        } finally {
            felix.stop();
        }
    }

    private void add(Path file, Bundle bundle) {
        var header = new HashMap<String, String>();
        var text = bundle.getHeaders("").get("Quorate-Feature");
        if (text != null) {
            header.put("name", text.split(";", 2)[0].strip());
            for (var match = ATTRIBUTE.matcher(text); match.find(); ) {
                require(ATTRIBUTES.contains(match.group(1)), file + ": Quorate-Feature allows only " + ATTRIBUTES);
                header.put(match.group(1), match.group(2) != null ? match.group(2) : match.group(3).strip());
            }
        }
        if (header.containsKey("description")) {
            require(features.put(header.get("name"), header) == null, file + " describes its feature a second time");
        }
        jars.put(bundle.getSymbolicName(), new Jar(file.getFileName().toString(), bundle, header, new TreeSet<>(), new TreeSet<>()));
    }

    private int phase(Map<String, String> header) {
        var name = header.get("name");
        if (withRequired(name).stream().anyMatch(feature -> hasTrait(feature, "address"))) {
            return PHASES.indexOf("LATE");
        }
        return PHASES.indexOf(name.equals("core") || "early".equals(header.get("start")) ? "EARLY" : "NORMAL");
    }

    private boolean hasTrait(String feature, String trait) {
        return list(features.get(feature), "traits").contains(trait);
    }

    private Set<String> withRequired(String feature) {
        require(features.containsKey(feature), "no bundle describes the feature " + feature);
        var all = new HashSet<>(List.of("core", feature));
        list(features.get(feature), "requires").forEach(required -> all.addAll(withRequired(required)));
        return all;
    }

    private void assign(Jar jar, String feature, int phase) {
        boolean added = jar.features().add(feature);
        if (!jar.phases().add(phase) && !added) {
            return;
        }
        var needed = new ArrayList<>(list(jar.header(), "libraries"));
        var wiring = jar.bundle().adapt(BundleWiring.class);
        if (wiring != null) { // the native code for another processor does not resolve
            for (var wire : wiring.getRequiredWires(null)) {
                var provider = wire.getProvider().getBundle();
                if (provider.getBundleId() != 0 && !"optional".equals(wire.getRequirement().getDirectives().get("resolution"))) {
                    needed.add(provider.getSymbolicName());
                }
            }
        }
        for (var name : needed) {
            require(jars.containsKey(name), jar.file() + " names the unknown library " + name);
            var other = jars.get(name).header().get("name");
            if (other == null) {
                assign(jars.get(name), feature, phase);
            } else {
                var available = withRequired(feature.equals("passive") ? "inventory" : feature);
                require(available.contains(other), jar.file() + " needs " + name + ", so " + feature + " must require " + other);
            }
        }
    }

    private List<String> lines() {
        var lines = new ArrayList<String>();
        features.forEach((name, header) -> lines.add(String.join("\t", "feature", name,
                String.join(",", list(header, "requires")), String.join(",", list(header, "traits")), header.get("description"))));
        var orphans = jars.keySet().stream().filter(name -> jars.get(name).features().isEmpty()).toList();
        require(orphans.isEmpty(), "no feature has " + orphans + "; add the header Quorate-Feature, or list them as libraries in one");
        // By name, so that the transports follow the other services of the core, and then the bundles that options select.
        var order = Comparator.<Jar, Boolean>comparing(jar -> jar.features().stream().allMatch(name -> features.containsKey(name) && hasTrait(name, "option")))
                .thenComparing(Jar::file);
        jars.values().stream().sorted(order).forEach(jar -> lines.add(String.join("\t", "bundle", jar.file(),
                jar.bundle().getSymbolicName(), String.join(",", jar.features()), PHASES.get(jar.phases().first()))));
        return lines;
    }

    private static List<String> list(Map<String, String> header, String attribute) {
        return header.containsKey(attribute) ? List.of(header.get(attribute).strip().split("\\s*,\\s*")) : List.of();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message);
        }
    }
}

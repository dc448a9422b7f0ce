package org.quorate.settings.replicated;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.felix.metatype.AD;
import org.apache.felix.metatype.Designate;
import org.apache.felix.metatype.MetaData;
import org.apache.felix.metatype.MetaDataReader;
import org.apache.felix.metatype.OCD;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.metatype.AttributeDefinition;
import org.osgi.service.metatype.MetaTypeService;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.operations.OperationIndex;

/**
 * Reads the Metatype documents of the installed bundles. Felix's reader is used instead of the service, which does not reveal ranges and
 * which would call into plugins.
 */
record SettingTypes(BundleContext context) {
    private static final System.Logger LOG = System.getLogger(SettingTypes.class.getName());

    /** The settings of one PID, or of all configurations of a factory PID. */
    record Described(String name, String bundle, boolean factory, List<SettingType> keys) {}

    /** Returns the descriptions by PID. */
    SortedMap<String, Described> all() {
        var all = new TreeMap<String, Described>();
        for (var bundle : context.getBundles()) {
            // The settings of Felix's own bundles belong to the node. Searching a bundle would resolve it.
            if (bundle.getBundleId() == 0
                    || bundle.getState() <= Bundle.INSTALLED
                    || String.valueOf(bundle.getSymbolicName()).startsWith("org.apache.felix.")) {
                continue;
            }
            all.putAll(of(bundle));
        }
        return all;
    }

    /** Returns the descriptions of a resolved bundle by PID. */
    static Map<String, Described> of(Bundle bundle) {
        var all = new HashMap<String, Described>();
        for (var document : PluginDeclarations.entries(bundle, MetaTypeService.METATYPE_DOCUMENTS_LOCATION, "*.xml")) {
            try (var in = document.openStream()) {
                all.putAll(describe(bundle, new MetaDataReader().parse(in)));
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.WARNING, "bundle " + bundle.getSymbolicName() + ": cannot read " + document.getPath(), e);
            }
        }
        return all;
    }

    /** Returns the factory of {@code FACTORY~NAME}, and any other PID unchanged. */
    static String base(String pid) {
        return pid.split("~", 2)[0];
    }

    /** Explains why the built-in bundle that uses a PID is not installed; empty for any other PID. */
    Optional<String> absence(String pid) {
        return OperationIndex.INSTALLED.entries().stream()
                .filter(entry -> entry.kind().equals("pid") && entry.name().equals(pid))
                .filter(entry -> Arrays.stream(context.getBundles())
                        .noneMatch(bundle -> entry.bundle().equals(bundle.getSymbolicName())))
                .map(entry -> NodeFeatures.absence(entry.feature()))
                .findFirst();
    }

    private static Map<String, Described> describe(Bundle bundle, @Nullable MetaData document) throws IOException {
        var described = new HashMap<String, Described>();
        if (document == null || document.getDesignates() == null) {
            return described;
        }
        var texts = new Properties();
        var localization = bundle.getEntry(
                Objects.requireNonNullElse(document.getLocalePrefix(), "OSGI-INF/l10n/bundle") + ".properties");
        if (localization != null) {
            try (var in = localization.openStream()) {
                texts.load(in);
            }
        }
        for (var each : document.getDesignates()) {
            var designate = (Designate) each;
            if (document.getObjectClassDefinitions().get(designate.getObject().getOcdRef()) instanceof OCD definition) {
                Map<?, ?> attributes =
                        Objects.requireNonNullElse((Map<?, ?>) definition.getAttributeDefinitions(), Map.of());
                boolean factory = designate.getFactoryPid() != null;
                var keys = attributes.values().stream()
                        .map(attribute -> type((AD) attribute, texts))
                        .toList();
                described.put(
                        factory ? designate.getFactoryPid() : designate.getPid(),
                        new Described(
                                localized(definition.getName(), texts),
                                String.valueOf(bundle.getSymbolicName()),
                                factory,
                                keys));
            }
        }
        return described;
    }

    private static SettingType type(AD attribute, Properties texts) {
        Class<?> type = switch (attribute.getType()) {
            case AttributeDefinition.LONG -> Long.class;
            case AttributeDefinition.INTEGER -> Integer.class;
            case AttributeDefinition.SHORT -> Short.class;
            case AttributeDefinition.BYTE -> Byte.class;
            case AttributeDefinition.DOUBLE -> Double.class;
            case AttributeDefinition.FLOAT -> Float.class;
            case AttributeDefinition.BOOLEAN -> Boolean.class;
            case AttributeDefinition.CHARACTER -> Character.class;
            default -> String.class;
        };
        var choices = new LinkedHashMap<String, String>();
        var values = list(attribute.getOptionValues());
        for (int i = 0; i < values.size(); i++) {
            choices.put(values.get(i), localized(attribute.getOptionLabels()[i], texts));
        }
        return new SettingType(
                attribute.getID(),
                localized(Objects.requireNonNullElse(attribute.getName(), attribute.getID()), texts),
                localized(attribute.getDescription(), texts),
                type,
                Math.abs(Math.max(attribute.getCardinality(), -Integer.MAX_VALUE)),
                list(attribute.getDefaultValue()),
                choices,
                bound(attribute.getMin()),
                bound(attribute.getMax()),
                attribute.getType() == AttributeDefinition.PASSWORD);
    }

    private static String localized(@Nullable String text, Properties texts) {
        return text == null
                ? ""
                : text.startsWith("%") ? texts.getProperty(text.substring(1), text.substring(1)) : text;
    }

    private static @Nullable String bound(@Nullable String text) {
        return text != null && text.matches("[-+]?[0-9]*\\.?[0-9]+([eE][-+]?[0-9]+)?") ? text : null;
    }

    private static List<String> list(String @Nullable [] values) {
        return values == null ? List.of() : Arrays.asList(values);
    }
}

package org.quorate.rest.resource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.ha.HighAvailability;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.Values;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.FeatureServices;
import org.quorate.spi.operation.Numeric;

/** Gives the HA routes the HA service, which may be absent, and converts its values and refusals. */
@Component(service = HaAccess.class)
public final class HaAccess {
    static final String AUDIT = "Sys.Audit";
    static final String CONSOLE = "Sys.Console";
    static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]*";
    static final String NAME_RULE = "letters, digits, '_', '.' and '-', beginning with a letter or digit";
    static final int MAX_LIST_CHARS = 65_536;

    private static final int NOT_FOUND = 404;

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public HaAccess(@Reference Demands demands) {
        this.demands = demands;
    }

    interface Change {
        void apply(HighAvailability availability) throws HaRefusedException, InterruptedException;
    }

    HighAvailability service() {
        var present = demands.find(HighAvailability.class).orElse(null);
        if (present == null) {
            throw ApiException.conflict(
                    "the HA service is not running on this node; " + FeatureServices.remedy(Subsystem.HA));
        }
        return present;
    }

    void change(Change change) throws InterruptedException {
        try {
            change.apply(service());
        } catch (HaRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    List<HaSection> sections(HaFile file) {
        return service().editor().sections(file);
    }

    /** Returns the error for a missing object, with both phrases that clients look for. */
    static ApiException missing(String kind, String name) {
        return new ApiException(NOT_FOUND, "no such " + kind + ": '" + name + "' does not exist");
    }

    static Optional<String> text(HaSection section, String key) {
        return Optional.ofNullable(section.values().get(key));
    }

    /** Returns a boolean as 0 or 1, or as it is written if it is invalid. */
    static Optional<Numeric> flag(HaSection section, String key) {
        return text(section, key)
                .map(text -> new Numeric(
                        Values.bool(text).map(set -> set ? "1" : "0").orElse(text)));
    }

    static Optional<String> list(HaSection section, String key) {
        return text(section, key).map(HaAccess::joined);
    }

    static Optional<Map<String, String>> errors(HaSection section) {
        return Optional.of(section.errors()).filter(errors -> !errors.isEmpty());
    }

    /** Adds a parameter that was given, in the form of the file. */
    static void put(Map<String, String> values, String key, @Nullable Object value) {
        if (value != null) {
            values.put(key, value instanceof Boolean set ? (set ? "1" : "0") : value.toString());
        }
    }

    static void putList(Map<String, String> values, String key, @Nullable String list) {
        put(values, key, list == null ? null : joined(list));
    }

    private static String joined(String list) {
        return String.join(",", Values.list(list));
    }
}

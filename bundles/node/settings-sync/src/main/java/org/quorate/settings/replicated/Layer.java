package org.quorate.settings.replicated;

import java.util.Locale;
import java.util.Map;

/**
 * The values of one PID from one source.
 *
 * @param place the path in the cluster file system, or a description of the source
 */
record Layer(Source source, String place, Map<String, Object> values) {
    /** The kinds of sources, by ascending precedence. */
    enum Source {
        DEFAULT,
        PRODUCT,
        LOCAL,
        CLUSTER,
        NODE;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns whether the values come from the plugin's vendor. */
    boolean isDefault() {
        return source == Source.DEFAULT || source == Source.PRODUCT;
    }

    /** Returns whether the values come from the cluster file system. */
    boolean isReplicated() {
        return source == Source.CLUSTER || source == Source.NODE;
    }

    /** Returns whether users other than root can read the values in the cluster file system. */
    boolean isPublic() {
        return isReplicated() && !Scope.isPrivate(place);
    }
}

package org.quorate.ha.ocf;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** An agent below the OCF root directory. */
record OcfAgent(Path root, String provider, String type) {
    /** Neither a path nor a hidden file. */
    private static final String WORD = "([\\w-]+(?:\\.[\\w-]+)*)";

    private static final Pattern NAME = Pattern.compile("(?:ocf:)?" + WORD + ":" + WORD);

    static Optional<OcfAgent> of(Path root, String name) {
        var words = NAME.matcher(name);
        return words.matches() ? Optional.of(new OcfAgent(root, words.group(1), words.group(2))) : Optional.empty();
    }

    String name() {
        return provider + ":" + type;
    }

    Path program() {
        return root.resolve("resource.d", provider, type);
    }

    /** Returns the variables of every action. Nothing is inherited from the node; without a locale, messages are in English. */
    Map<String, String> environment(String instance) {
        return Map.of(
                "PATH",
                "/usr/sbin:/usr/bin:/sbin:/bin",
                "HA_RSCTMP",
                "/run/resource-agents",
                "OCF_ROOT",
                root.toString(),
                "OCF_RA_VERSION_MAJOR",
                "1",
                "OCF_RA_VERSION_MINOR",
                "0",
                "OCF_RESOURCE_PROVIDER",
                provider,
                "OCF_RESOURCE_TYPE",
                type,
                "OCF_RESOURCE_INSTANCE",
                instance);
    }
}

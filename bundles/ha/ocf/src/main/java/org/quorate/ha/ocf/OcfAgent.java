package org.quorate.ha.ocf;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.spi.ha.Resource;

/** An agent by its name, and what it is told about a resource. */
record OcfAgent(Path root, String provider, String type) {
    /** The option of a resource that names its agent; all others are parameters. */
    static final String KEY = "agent";

    /** Neither a path nor a hidden file. */
    private static final String WORD = "([\\w-]+(?:\\.[\\w-]+)*)";

    private static final Pattern NAME = Pattern.compile("(?:ocf:)?" + WORD + ":" + WORD);
    private static final String PARAMETER = "OCF_RESKEY_";

    static Optional<OcfAgent> of(Path root, String name) {
        var words = NAME.matcher(name);
        return words.matches() ? Optional.of(new OcfAgent(root, words.group(1), words.group(2))) : Optional.empty();
    }

    Path program() {
        return root.resolve("resource.d", provider, type);
    }

    /** All that it gets: it is not to depend on who started the node. Without a locale, messages are in English. */
    Map<String, String> environment(Resource resource, Duration patience) {
        var variables = new HashMap<String, String>();
        resource.options().forEach((key, value) -> {
            if (!key.equals(KEY)) {
                variables.put(key.startsWith(PARAMETER) ? key : PARAMETER + key, value);
            }
        });
        variables.putAll(Map.of(
                "PATH", "/usr/sbin:/usr/bin:/sbin:/bin",
                "HA_RSCTMP", "/run/resource-agents",
                "OCF_ROOT", root.toString(),
                "OCF_RA_VERSION_MAJOR", "1",
                "OCF_RA_VERSION_MINOR", "0",
                "OCF_RESOURCE_PROVIDER", provider,
                "OCF_RESOURCE_TYPE", type,
                "OCF_RESOURCE_INSTANCE", resource.name(),
                "OCF_CHECK_LEVEL", "0"));
        variables.put(PARAMETER + "CRM_meta_timeout", Long.toString(patience.toMillis()));
        variables.put(PARAMETER + "CRM_meta_interval", "0");
        return variables;
    }
}

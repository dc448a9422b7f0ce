package org.quorate.plugins.local;

import org.quorate.plugins.local.jar.PluginJar;

/**
 * A checked JAR that the node could run. A file that is written again is a new candidate, even with the same content.
 *
 * @param jar a private copy, which cannot change after the checks
 */
record Candidate(JarStore.StoredFile origin, PluginJar jar) {
    Source source() {
        return origin.source();
    }

    String name() {
        return jar.name();
    }
}

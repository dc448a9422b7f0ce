package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.control.HaStore.TextFile;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.pve.formats.DatacenterConfig;

/** The content of the simulated cluster file system. */
final class SharedFiles {
    final TextFile rules;
    final TextFile groups;
    final DatacenterConfig datacenter;
    final Scheduling scheduling;
    final Map<String, NodeDocument> nodes = new TreeMap<>();
    final Map<String, Long> nodeVersions = new TreeMap<>();
    final Map<String, List<Claim>> claims = new TreeMap<>();
    final Map<String, Proof> proofs = new TreeMap<>();
    final Map<String, Request> requests = new LinkedHashMap<>();

    long version = 1;
    TextFile resources;
    Optional<String> validRules = Optional.empty();
    Optional<Owner> owner = Optional.empty();
    Plan plan;
    String master = "";

    SharedFiles(Scenario.Texts texts, Plan plan) {
        this.resources = file(texts.resources());
        this.rules = file(texts.rules());
        this.groups = file(texts.groups());
        this.datacenter = DatacenterConfig.parse(texts.datacenter().getBytes(UTF_8));
        this.scheduling = Scheduling.of(datacenter);
        this.plan = plan;
    }

    private static TextFile file(String text) {
        return text.isEmpty() ? TextFile.ABSENT : new TextFile(text, 1, 1);
    }

    /** Replaces {@code ha/resources.cfg} atomically, as the commands do. */
    void replaceResources(String text) {
        version++;
        resources = new TextFile(text, version, version);
    }
}

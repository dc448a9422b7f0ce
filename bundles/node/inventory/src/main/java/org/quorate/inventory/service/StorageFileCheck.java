package org.quorate.inventory.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.pve.edit.StorageRules;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.KeySchema;
import org.quorate.pve.formats.SectionSchema;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import org.quorate.spi.storage.StorageDriver;

/** Checks {@code storage.cfg}. The component is created again when a driver appears or disappears, which repeats the check. */
@Component
public final class StorageFileCheck implements FileCheck {
    private final Map<String, StorageRules> types;

    /** Creates the check for the drivers with these service properties. */
    @Activate
    public StorageFileCheck(
            @Reference(service = StorageDriver.class, policyOption = ReferencePolicyOption.GREEDY)
                    List<Map<String, Object>> drivers) {
        types = StorageRules.byType(drivers);
    }

    @Override
    public List<String> files() {
        return List.of(StorageConfig.FILE);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        var config = StorageConfig.parse(content);
        var schema = new HashMap<String, KeySchema>();
        types.forEach((type, rules) -> schema.put(type, rules.withOptionalSecrets()));
        var problems = new ArrayList<>(config.problems(new SectionSchema(schema)).stream()
                .map(FormatProblem::asWarning)
                .toList());
        for (var storage : config.storages()) {
            var rules = types.get(storage.type());
            if (rules != null) {
                problems.addAll(problems(storage, rules));
            }
        }
        problems.sort(Comparator.comparingInt(FileProblem::line));
        return problems;
    }

    private static List<FileProblem> problems(StorageDefinition storage, StorageRules rules) {
        var section = storage.section();
        var problems = new ArrayList<FileProblem>();
        if (rules.isShared() && !storage.isShared()) {
            problems.add(FileProblem.warning(
                    section.line(), section.id() + " is treated as local although its type is shared; add 'shared 1'"));
        }
        var content = rules.explicit().get("content");
        if (content != null
                && !section.properties().containsKey("content")
                && !storage.content().contains(content)) {
            problems.add(FileProblem.warning(
                    section.line(), section.id() + " needs the key content; add 'content " + content + "'"));
        }
        rules.secrets().stream()
                .filter(section.properties()::containsKey)
                .forEach(key -> problems.add(FileProblem.warning(
                        section.lineOf(key),
                        key + " is secret, but this file is not private; set it again with 'pvesm set " + storage.id()
                                + " --" + key + " VALUE'")));
        return problems;
    }
}

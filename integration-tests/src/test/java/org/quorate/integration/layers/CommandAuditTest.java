package org.quorate.integration.layers;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every shell command of every bundle is either audited or listed here as exempt. */
@Tag("slow")
class CommandAuditTest {
    private static final String COMMANDS = "org.apache.felix.service.command.annotations.GogoCommand";
    private static final String AUDITED = "org.quorate.spi.command.Audited";
    private static final String BY_OPTION = "org.quorate.shell.audit.OptionDependentAudit";

    /** Commands that change nothing, and {@code status:write}, whose only effect is a cluster log entry in the user's name. */
    private static final Set<String> EXEMPT = Set.of("""
            quorate:__call quorate:__plugins quorate:__request quorate:__run
            bundle:list
            pvecm:apiver pvecm:mtunnel pvecm:netcheck
            quorate:__bundles quorate:__commands quorate:__loggers quorate:__tree quorum:impact quorum:status rest:port rest:readaccess ssh:port
            bundle:diag complete:__bundle complete:__node
            settings:__key settings:__pid settings:__value settings:list settings:show
            shell:exit shell:help shell:json
            bench:await bench:latency bench:listen bench:pauses bench:throughput
            ha:members status:kv status:write transport:list
            """.strip().split("\\s+"));

    @Test
    void everyChangingCommandIsAudited() throws IOException {
        var audited = new TreeSet<String>();
        var others = new TreeSet<String>();
        for (var type : new ClassFileImporter().importPaths(classDirectories())) {
            type.tryGetAnnotationOfType(COMMANDS).ifPresent(commands -> {
                for (var name : (String[]) commands.get("function").orElseThrow()) {
                    (isAudited(type, name) ? audited : others)
                            .add(commands.get("scope").orElseThrow() + ":" + name);
                }
            });
        }
        assertThat(others)
                .as("mark a command @Audited if it changes state; otherwise add it to EXEMPT")
                .containsExactlyInAnyOrderElementsOf(EXEMPT);
        assertThat(audited).contains("bundle:stop", "transport:swap", "corosync:corosync-cfgtool");
    }

    private static boolean isAudited(JavaClass type, String name) {
        return type.isAssignableTo(BY_OPTION)
                || type.getAllMethods().stream()
                        .anyMatch(method ->
                                Set.of(name, "execute").contains(method.getName()) && method.isAnnotatedWith(AUDITED));
    }

    private static List<Path> classDirectories() throws IOException {
        try (var bundles = Files.walk(Path.of("../bundles"), 2)) {
            return bundles.map(bundle -> bundle.resolve("target/classes"))
                    .filter(Files::isDirectory)
                    .toList();
        }
    }
}

package org.quorate.ha.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.ha.HighAvailability;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/**
 * Performs one call of {@code ha-manager}. Each method checks all arguments before it changes anything.
 *
 * @param guests returns the service ID of the guest with a VMID; empty if there is none
 */
record HaManagerProgram(HighAvailability ha, Function<String, Optional<String>> guests, CommandLine line) {
    private static final List<String> RESOURCE_KEYS =
            List.of("state", "group", "max_restart", "max_relocate", "failback", "comment");
    private static final List<String> GROUP_KEYS = List.of("nodes", "restricted", "nofailback", "comment");
    private static final List<String> NODE_RULE_KEYS = List.of("resources", "nodes", "strict", "disable", "comment");
    private static final List<String> RESOURCE_RULE_KEYS = List.of("resources", "affinity", "disable", "comment");
    private static final String NODE_RULE = "node-affinity";
    private static final String VMID = "[1-9][0-9]{2,8}";

    /** Resolves a bare VMID by the configured resources, so that the entry of a destroyed guest can be removed. */
    private String resolve(String sid) throws CommandFailedException {
        if (sid.contains(":")) {
            return sid;
        }
        if (!sid.matches(VMID)) {
            throw line.error("SID: found '" + sid + "', must be TYPE:NAME, such as vm:100, or a VMID");
        }
        var configured = ha.configuration().keySet();
        return List.of("vm:" + sid, "ct:" + sid).stream()
                .filter(configured::contains)
                .findFirst()
                .or(() -> guests.apply(sid))
                .orElseThrow(() -> line.failure("guest " + sid + " does not exist"));
    }

    private String service() throws CommandFailedException {
        return resolve(line.operand("SID"));
    }

    // ---- resources

    ProgramResult config() throws CommandFailedException {
        var type = line.take("type");
        line.finish();
        var sections = ha.editor().sections(HaFile.RESOURCES).stream()
                .filter(section -> type.map(section.type()::equals).orElse(true))
                .toList();
        return ProgramResult.of(0, HaManagerText.sections(sections, HaSection::id), sections);
    }

    ProgramResult add() throws CommandFailedException, HaRefusedException, InterruptedException {
        var service = service();
        var values = line.values(RESOURCE_KEYS);
        var type = line.take("type");
        line.finish();
        if (type.isPresent() && !service.startsWith(type.get() + ":")) {
            throw line.error("--type: '" + type.get() + "' does not match " + service);
        }
        if (service.matches("(vm|ct):.*")
                && !guests.apply(service.substring("vm:".length())).equals(Optional.of(service))) {
            throw line.failure("guest " + service + " does not exist");
        }
        ha.configure(service, values, true);
        return ProgramResult.done();
    }

    ProgramResult set() throws CommandFailedException, HaRefusedException, InterruptedException {
        return update(HaFile.RESOURCES, service(), line.changes(RESOURCE_KEYS));
    }

    private ProgramResult update(HaFile file, String id, Map<String, String> changes)
            throws CommandFailedException, HaRefusedException, InterruptedException {
        var digest = line.take("digest");
        line.finish();
        if (changes.isEmpty()) {
            throw line.error("no option is given");
        }
        ha.editor().update(file, id, changes, digest);
        return ProgramResult.done();
    }

    ProgramResult remove() throws CommandFailedException, HaRefusedException, InterruptedException {
        var service = service();
        boolean purge = line.take("purge").orElse("1").equals("1");
        line.finish();
        boolean stays = ha.activity().guests().contains(service);
        if (purge) {
            ha.editor().purge(service);
        } else {
            ha.remove(service);
        }
        return stays ? ProgramResult.done() : HaCommands.removed(service, false);
    }

    // ---- requests

    ProgramResult move(boolean live) throws CommandFailedException, HaRefusedException, InterruptedException {
        var service = service();
        var node = line.operand("NODE");
        line.finish();
        if (live) {
            ha.migrate(service, node);
        } else {
            ha.relocate(service, node);
        }
        return ProgramResult.done();
    }

    ProgramResult crmCommand() throws CommandFailedException, HaRefusedException, InterruptedException {
        var command = line.word("COMMAND", "migrate", "relocate", "stop", "node-maintenance", "disarm-ha", "arm-ha");
        switch (command) {
            case "stop" -> stop();
            case "node-maintenance" -> {
                boolean begins = line.word("ACTION", "enable", "disable").equals("enable");
                var node = line.operand("NODE");
                line.finish();
                ha.maintenance(node, begins);
            }
            case "disarm-ha" -> {
                var mode = line.word("MODE", "freeze", "ignore");
                line.finish();
                ha.disarm(DisarmMode.valueOf(mode.toUpperCase(Locale.ROOT)));
            }
            case "arm-ha" -> {
                line.finish();
                ha.arm();
            }
            default -> move(command.equals("migrate"));
        }
        return ProgramResult.done();
    }

    private void stop() throws CommandFailedException, HaRefusedException, InterruptedException {
        var service = service();
        var seconds = line.operand("TIMEOUT");
        line.finish();
        if (!seconds.matches("[0-9]{1,9}")) {
            throw line.error("TIMEOUT: found '" + seconds + "', must be a number of seconds");
        }
        ha.stop(service, Duration.ofSeconds(Long.parseLong(seconds)));
    }

    // ---- groups

    ProgramResult groupConfig() throws CommandFailedException {
        line.finish();
        var groups = ha.editor().sections(HaFile.GROUPS);
        return ProgramResult.of(0, HaManagerText.sections(groups, group -> "group: " + group.name()), groups);
    }

    private String group() throws CommandFailedException {
        return "group:" + line.operand("GROUP");
    }

    ProgramResult groupAdd() throws CommandFailedException, HaRefusedException, InterruptedException {
        return create(HaFile.GROUPS, group(), line.values(GROUP_KEYS));
    }

    private ProgramResult create(HaFile file, String id, Map<String, String> values)
            throws CommandFailedException, HaRefusedException, InterruptedException {
        line.finish();
        ha.editor().create(file, id, values);
        return ProgramResult.done();
    }

    ProgramResult groupSet() throws CommandFailedException, HaRefusedException, InterruptedException {
        return update(HaFile.GROUPS, group(), line.changes(GROUP_KEYS));
    }

    ProgramResult groupRemove() throws CommandFailedException, HaRefusedException, InterruptedException {
        var group = group();
        line.finish();
        ha.editor().remove(HaFile.GROUPS, group);
        return ProgramResult.done();
    }

    // ---- rules

    ProgramResult rules() throws CommandFailedException, HaRefusedException, InterruptedException {
        var command = line.word("COMMAND", "add", "set", "remove", "list", "config");
        return switch (command) {
            case "add", "set" -> {
                var type = line.word("TYPE", NODE_RULE, "resource-affinity");
                var id = type + ":" + line.operand("RULE");
                var keys = type.equals(NODE_RULE) ? NODE_RULE_KEYS : RESOURCE_RULE_KEYS;
                yield command.equals("add")
                        ? create(HaFile.RULES, id, resolved(line.values(keys)))
                        : update(HaFile.RULES, id, resolved(line.changes(keys)));
            }
            case "remove" -> removeRule();
            default -> listRules(command.equals("list"));
        };
    }

    private Map<String, String> resolved(Map<String, String> values) throws CommandFailedException {
        var resources = values.get("resources");
        if (resources != null) {
            var services = new ArrayList<String>();
            for (var sid : Values.list(resources)) {
                services.add(resolve(sid));
            }
            values.put("resources", String.join(",", services));
        }
        return values;
    }

    private ProgramResult removeRule() throws CommandFailedException, HaRefusedException, InterruptedException {
        var name = line.operand("RULE");
        line.finish();
        var rule = ha.editor().sections(HaFile.RULES).stream()
                .filter(section -> section.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> line.failure("rule '" + name + "' does not exist; 'ha-manager rules list' lists them"));
        ha.editor().remove(HaFile.RULES, rule.id());
        return ProgramResult.done();
    }

    private ProgramResult listRules(boolean namesOnly) throws CommandFailedException {
        var type = line.take("type");
        var sid = line.take("resource");
        var resource = sid.isPresent() ? Optional.of(resolve(sid.get())) : sid;
        line.finish();
        var rules = ha.editor().sections(HaFile.RULES).stream()
                .filter(rule -> type.map(rule.type()::equals).orElse(true))
                .filter(rule -> resource.map(Values.list(rule.values().getOrDefault("resources", ""))::contains)
                        .orElse(true))
                .toList();
        var text = namesOnly
                ? rules.stream()
                        .map(rule -> Table.printable(rule.name()) + "\n")
                        .collect(Collectors.joining())
                : HaManagerText.rules(rules);
        return ProgramResult.of(0, text, rules);
    }
}

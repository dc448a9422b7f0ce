package org.quorate.cli.client;

import java.util.Set;
import org.quorate.cli.options.Commands;
import org.quorate.cli.tree.Catalog;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.provisioning.Link;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.operation.LinkAddresses;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/** A {@code pvecm} command whose arguments and help are those of its declaration. */
final class DeclaredRemoteCommand extends RemoteCommand implements IModelTransformer {
    static final Set<String> NAMES =
            Set.of("status", "nodes", "explain", "expected", "token", "addnode", "delnode", "updatecerts");

    /** Not sent, because the node would omit the warning as well as the question. */
    private static final String YES = "--yes";

    private static final String ADDRESS_OPTION = "--link[0-7]|--new_node_ip";

    private final CommandSyntax syntax;
    private CommandSpec spec = CommandSpec.create();

    DeclaredRemoteCommand(Catalog catalog, String name) {
        syntax = catalog.entries("pvecm").stream()
                .filter(entry -> entry.name().equals("pvecm " + name))
                .findFirst()
                .orElseThrow()
                .syntax();
    }

    @Override
    public CommandSpec transform(CommandSpec model) {
        spec = model;
        spec.usageMessage()
                .header(syntax.summary())
                .description(syntax.description().lines().skip(1).toArray(String[]::new));
        for (var operand : syntax.operands()) {
            Commands.addOperand(spec, operand.label(), operand.required(), operand.description());
        }
        for (var option : syntax.options()) {
            var description = option.spellings().contains(YES) ? "do not ask at a terminal" : option.description();
            Commands.addOption(spec, option.name(), option.label(), description);
        }
        return spec;
    }

    @Override
    boolean asksFirst() {
        return !spec.commandLine().getParseResult().hasMatchedOption(YES);
    }

    @Override
    ShellCommand shellCommand() throws StartException {
        var given = spec.commandLine().getParseResult();
        var command = new ShellCommand(syntax.words().getLast());
        for (var option : syntax.options()) {
            var name = "--" + option.name();
            if (option.isFlag()) {
                command.flag(name, given.hasMatchedOption(name) && !name.equals(YES));
            } else if (given.hasMatchedOption(name)) {
                var value = given.matchedOptionValue(name, "");
                command.option(name, name.matches(ADDRESS_OPTION) ? resolved(name, value) : value);
            }
        }
        for (var operand : given.matchedPositionals()) {
            command.argument(operand.getValue());
        }
        return command;
    }

    /** Replaces a host name with its address. The node reports any other mistake in the value. */
    private static String resolved(String option, String value) throws StartException {
        var link = Link.parse(value);
        if (link.isEmpty()) {
            return value;
        }
        try {
            var address = LinkAddresses.system()
                    .resolveForCluster(
                            option, link.get().address(), MembershipCommands.warnings("pvecm addnode")::warning);
            return address + value.replaceFirst("^[^,]*", "");
        } catch (ProvisioningException e) {
            throw StartException.usage("pvecm addnode: " + e.getMessage());
        }
    }
}

package org.quorate.access.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.SshKeys;
import org.quorate.input.Excerpt;
import org.quorate.input.LimitedInput;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;

/** Publishes the SSH keys that {@code pvecm} finds on this machine. */
@Component
public final class SshKeyOperations implements OperationProvider {
    private static final String USER = "user ";
    private static final String HOST = "host ";

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public SshKeyOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    @Operation("Publish this machine's public SSH keys.\nStandard input has the lines 'user KEY' and 'host KEY'.")
    @Command("pvecm sshkeys")
    public String sshkeys(OperationContext context)
            throws CommandFailedException, AccessRefusedException, IOException, InterruptedException {
        var users = new ArrayList<String>();
        var hosts = new ArrayList<String>();
        var input = new String(new LimitedInput(context.keyboard()).readAllBytes(), StandardCharsets.UTF_8);
        for (var line : input.lines().toList()) {
            if (line.startsWith(USER)) {
                users.add(line.substring(USER.length()));
            } else if (line.startsWith(HOST)) {
                hosts.add(line.substring(HOST.length()));
            } else {
                throw new CommandFailedException(
                        "sshkeys: found \"" + Excerpt.of(line, 120) + "\", must begin with user or host");
            }
        }
        var keys = Required.service(demands.find(SshKeys.class).orElse(null), "cluster file system");
        return "new keys: " + keys.publish(users, hosts);
    }
}

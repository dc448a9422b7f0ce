package org.quorate.access.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.SshKeys;
import org.quorate.input.Excerpt;
import org.quorate.input.LimitedInput;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** Publishes the SSH keys that {@code pvecm} finds on this machine. */
@Component(service = SshKeyCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"sshkeys"})
public final class SshKeyCommands {
    private static final String USER = "user ";
    private static final String HOST = "host ";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable SshKeys keys;

    /** Publishes this machine's public SSH keys, read from standard input as lines 'user KEY' and 'host KEY'. */
    @Descriptor("Publishes this machine's public SSH keys, read from standard input as lines 'user KEY' and 'host KEY'")
    @Audited
    public String sshkeys(CommandSession session) throws CommandFailedException, InterruptedException {
        var users = new ArrayList<String>();
        var hosts = new ArrayList<String>();
        for (var line : lines(session)) {
            if (line.startsWith(USER)) {
                users.add(line.substring(USER.length()));
            } else if (line.startsWith(HOST)) {
                hosts.add(line.substring(HOST.length()));
            } else {
                throw new CommandFailedException(
                        "sshkeys: found \"" + Excerpt.of(line, 120) + "\", must begin with user or host");
            }
        }
        try {
            return "new keys: " + Required.service(keys, "cluster file system").publish(users, hosts);
        } catch (AccessRefusedException e) {
            throw new CommandFailedException("sshkeys: " + e.getMessage());
        }
    }

    private static List<String> lines(CommandSession session) throws CommandFailedException {
        try {
            return new String(new LimitedInput(session.getKeyboard()).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new CommandFailedException("sshkeys: standard input: " + e.getMessage());
        }
    }
}

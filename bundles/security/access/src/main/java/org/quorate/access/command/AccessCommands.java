package org.quorate.access.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.input.LimitedInput;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** The supported subset of {@code pveum}. A password is read from standard input, because arguments are visible to others. */
@Component(service = AccessCommands.class)
@GogoCommand(
        scope = "pveum",
        function = {"passwd"})
public final class AccessCommands {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable AccessControl access;

    /** Sets a user's password to the next line of standard input. */
    @Descriptor("Sets a user's password to the next line of standard input")
    @Audited
    public void passwd(CommandSession session, @Descriptor("user with realm, for example root@pam") String user)
            throws CommandFailedException, InterruptedException, IOException {
        var input = new BufferedReader(
                new InputStreamReader(new LimitedInput(session.getKeyboard()), StandardCharsets.UTF_8));
        var password = input.readLine();
        try {
            Required.service(access, "cluster file system").setPassword(user, password == null ? "" : password);
        } catch (AccessRefusedException e) {
            throw new CommandFailedException("passwd: " + e.getMessage());
        }
    }
}

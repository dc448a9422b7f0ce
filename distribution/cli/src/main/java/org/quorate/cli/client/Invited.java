package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/**
 * What a machine knows of the node that it asks to take it in.
 *
 * @param address {@code HOST:PORT}
 * @param fingerprint of its certificate
 * @param token without it, the password of {@code root@pam} is needed
 */
record Invited(String address, Optional<String> fingerprint, Optional<String> token) {
    /** What {@code pvecm token} says. */
    private static final Pattern INVITATION = Pattern.compile("add (\\S+) --fingerprint (\\S+) --token (\\S+)");

    /** Asks for a token over SSH, by which whoever may be root there needs no password of the cluster. */
    static Invited bySsh(String host) throws StartException {
        var target = "root@" + host.replaceAll("[\\[\\]]", "");
        try {
            var process = new ProcessBuilder("ssh", target, "pvecm", "token")
                    .redirectInput(Redirect.INHERIT)
                    .redirectError(Redirect.INHERIT)
                    .start();
            var said = INVITATION.matcher(new String(new LimitedInput(process.getInputStream()).readAllBytes(), UTF_8));
            int status = process.waitFor();
            if (status != 0 || !said.find()) {
                throw StartException.environment("'ssh " + target + " pvecm token' gave no token (exit status " + status
                        + "); make one there by hand, and give it with --token");
            }
            return new Invited(said.group(1), Optional.of(said.group(2)), Optional.of(said.group(3)));
        } catch (LimitedInput.TooLargeException e) {
            throw StartException.environment(
                    "the output of ssh is " + e.getMessage() + "; check the login scripts of " + target);
        } catch (IOException e) {
            throw StartException.environment("ssh cannot be started: " + Reason.of(e) + "; install openssh-client");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StartException.environment("interrupted; nothing was changed");
        }
    }
}

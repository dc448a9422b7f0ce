package org.quorate.provisioning.operation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.support.Programs;

/** The member that a joining node contacts.
 *
 * @param address {@code HOST:PORT}
 * @param fingerprint the fingerprint of its certificate
 * @param token if absent, the password of {@code root@pam} is needed */
record JoinTarget(String address, Optional<String> fingerprint, Optional<String> token) {
    /** The output of {@code pvecm token}. */
    private static final Pattern INVITATION = Pattern.compile("add (\\S+) --fingerprint (\\S+) --token (\\S+)");

    /** Fetches a join token over SSH as root, so that no cluster password is needed. */
    static JoinTarget bySsh(String host) throws ProvisioningException {
        var target = "root@" + host.replaceAll("[\\[\\]]", "");
        try {
            var process = Programs.command("ssh", target, "pvecm", "token")
                    .inheritEnvironment()
                    .input(Redirect.INHERIT)
                    .errors(Redirect.INHERIT)
                    .start();
            var output =
                    INVITATION.matcher(new String(new LimitedInput(process.getInputStream()).readAllBytes(), UTF_8));
            int status = process.waitFor();
            if (status != 0 || !output.find()) {
                throw ProvisioningException.environment(
                        "'ssh " + target + " pvecm token' returned no token (exit status " + status
                                + "); create one on that node and pass it with --token");
            }
            return new JoinTarget(output.group(1), Optional.of(output.group(2)), Optional.of(output.group(3)));
        } catch (LimitedInput.TooLargeException e) {
            throw ProvisioningException.environment(
                    "the output of ssh is " + e.getMessage() + "; check the login scripts of " + target);
        } catch (IOException e) {
            throw ProvisioningException.environment(
                    "ssh cannot be started: " + IoErrors.describe(e) + "; install openssh-client");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProvisioningException.environment("interrupted; nothing was changed");
        }
    }
}

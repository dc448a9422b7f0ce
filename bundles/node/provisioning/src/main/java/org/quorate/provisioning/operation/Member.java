package org.quorate.provisioning.operation;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.Credentials;
import org.quorate.provisioning.JoinRequest;
import org.quorate.provisioning.ProvisioningException;

/** The member of a cluster that a join request names. */
record Member(String host, String port) {
    static final String DEFAULT_PORT = "8006";
    private static final Pattern HOST =
            Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9][A-Za-z0-9.-]*)(?::([0-9]{1,5}))?");
    private static final int MAX_PORT = 0xFFFF;

    /** An authenticated client, with the confirmed fingerprint and with the token or password that it has used. */
    record Session(ClusterApi api, String fingerprint, Credentials credentials) {}

    static Member of(JoinRequest request) throws ProvisioningException {
        var address = HOST.matcher(request.host());
        if (!address.matches() || address.group(2) != null && Integer.parseInt(address.group(2)) > MAX_PORT) {
            throw ProvisioningException.usage(JoinOperation.COMMAND + ": found " + request.host()
                    + ", must be HOST or HOST:PORT of a cluster member");
        }
        return new Member(address.group(1), address.group(2) == null ? DEFAULT_PORT : address.group(2));
    }

    /** Authenticates to the member, and asks the operator for what the request omits. */
    Session connect(JoinRequest request, Prompts prompts) throws ProvisioningException {
        var credentials = request.credentials();
        var target = switch (credentials.method()) {
            case SSH -> JoinTarget.bySsh(host);
            case TOKEN -> new JoinTarget(host + ":" + port, request.fingerprint(), Optional.of(credentials.secret()));
            case PASSWORD, PROMPT -> new JoinTarget(host + ":" + port, request.fingerprint(), Optional.empty());
        };
        var fingerprint = trustedFingerprint(target, prompts);
        var api = new ClusterApi(target.address(), Optional.of(fingerprint));
        api.awaitReady();
        if (target.token().isPresent()) {
            api.useToken(target.token().get());
            return new Session(
                    api,
                    fingerprint,
                    new Credentials(Credentials.Method.TOKEN, target.token().get()));
        }
        var password = password(credentials, prompts);
        api.login("root@pam", password);
        return new Session(api, fingerprint, new Credentials(Credentials.Method.PASSWORD, password));
    }

    /** Returns the given fingerprint, or else the one that the member presents if the operator confirms it. */
    private static String trustedFingerprint(JoinTarget target, Prompts prompts) throws ProvisioningException {
        if (target.fingerprint().isPresent()) {
            return target.fingerprint().get();
        }
        var found = ClusterApi.fingerprint(target.address());
        try {
            if (prompts.confirmFingerprint(target.address(), found)) {
                return found;
            }
        } catch (IOException e) {
            throw ProvisioningException.environment("the answer cannot be read: " + IoErrors.describe(e));
        }
        throw ProvisioningException.environment("the certificate of that node has the fingerprint " + found
                + ", which was not confirmed; if it is correct, answer yes or pass it with --fingerprint");
    }

    private String password(Credentials credentials, Prompts prompts) throws ProvisioningException {
        try {
            return credentials.method() == Credentials.Method.PASSWORD ? credentials.secret() : prompts.password(host);
        } catch (IOException e) {
            throw ProvisioningException.environment("the password cannot be read: " + IoErrors.describe(e));
        }
    }
}

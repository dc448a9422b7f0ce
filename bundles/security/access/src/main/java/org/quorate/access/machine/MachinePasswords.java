package org.quorate.access.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.realm.MachineRealm;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

/** The realm {@code pam}: checks passwords and accounts with the PAM service {@code quorate}. */
@Component(service = RealmPasswords.class, property = RealmPasswords.TYPE + "=pam")
public final class MachinePasswords implements MachineRealm {
    private static final System.Logger LOG = System.getLogger(MachinePasswords.class.getName());
    private static final Path SYSTEM_SERVICES = Path.of("/etc/pam.d");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** {@code PAM_MAX_RESP_SIZE}. Modules may cut a longer password short. */
    private static final int MAXIMUM_PASSWORD_BYTES = 512;

    /** For a machine without the service file. PAM would use the service {@code other}, which refuses all logins on many systems. */
    private static final String DEFAULT_SERVICE = "auth required pam_unix.so\naccount required pam_unix.so\n";

    private final Path data;
    private final Path services;
    private final PamProcesses processes;

    /** Uses the PAM configuration of this machine. */
    @Activate
    public MachinePasswords(BundleContext context) throws IOException {
        this(context.getDataFile("pam").toPath(), SYSTEM_SERVICES, TIMEOUT);
    }

    MachinePasswords(Path data, Path services, Duration timeout) throws IOException {
        this.data = data.toAbsolutePath();
        this.services = services;
        processes = new PamProcesses(data, timeout);
        Files.writeString(data.resolve(PamProgram.SERVICE), DEFAULT_SERVICE);
    }

    @Override
    public boolean authenticates(String user, String password, String from)
            throws RealmException, InterruptedException {
        return !password.isEmpty()
                && password.indexOf('\0') < 0
                && password.getBytes(UTF_8).length <= MAXIMUM_PASSWORD_BYTES
                && ask(user, password, from);
    }

    /** Without the service file, the cluster's passwords do not depend on the machine's accounts. */
    @Override
    public boolean admits(String user, String from) throws RealmException, InterruptedException {
        return !hasServiceFile() || ask(user, "", from);
    }

    /** A broken link or an unreadable file counts, so that it refuses logins instead of dropping the operator's rules. */
    private boolean hasServiceFile() {
        return Files.exists(services.resolve(PamProgram.SERVICE), LinkOption.NOFOLLOW_LINKS);
    }

    private boolean ask(String user, String password, String from) throws RealmException, InterruptedException {
        if (user.isEmpty() || user.indexOf('\0') >= 0) {
            return false;
        }
        var directory = hasServiceFile() ? services : data;
        var file = directory.resolve(PamProgram.SERVICE);
        if (!Files.isReadable(file)) {
            throw new RealmException(file + " cannot be read; correct its permissions or its link");
        }
        // Linux-PAM before 1.4 can read only the system's directory.
        var refusal = processes.refusal(
                directory.equals(SYSTEM_SERVICES) ? "" : directory.toString(), user, address(from), password);
        refusal.ifPresent(reason -> LOG.log(Level.INFO, "PAM refused {0}: {1}{2}", user, reason, privilegeHint(user)));
        return refusal.isEmpty();
    }

    private static String privilegeHint(String user) {
        var own = System.getProperty("user.name");
        return own.equals("root") || own.equals(user)
                ? ""
                : "; the node runs as " + own
                        + ", and pam_unix can check other users only for root or the group shadow";
    }

    /** Removes the brackets of an IPv6 address, which PAM modules do not expect. */
    private static String address(String from) {
        try {
            return InetAddress.ofLiteral(from).getHostAddress();
        } catch (IllegalArgumentException _) {
            return "";
        }
    }
}

package org.quorate.shell.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Security;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.auth.keyboard.UserInteraction;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.client.session.ClientSession.ClientSessionEvent;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.access.Ticket;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Who gets the shell of a node, as an SSH client meets it. */
@Tag("slow")
class SshShellTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String HERE = " from 127.0.0.1";

    /** As in a node, the server configures SSHD before anything else uses it. */
    @BeforeAll
    static void loadServer() throws IllegalAccessException {
        MethodHandles.lookup().ensureInitialized(SshShell.class);
    }

    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private final SshClient client = SshClient.setUpDefaultClient();
    private volatile String keys = "";
    private volatile String locked = "";
    private volatile String disabled = "";
    private volatile String administrator = "admin@pve";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @SuppressWarnings("NullAway.Init")
    private SshShell shell;

    @BeforeEach
    void start() throws IOException {
        var access = Fakes.fake(AccessControl.class, (method, words) -> switch (method) {
            case "login" -> login((String) words[0], (String) words[1], (String) words[2]);
            case "beginLogin" -> challenge(login((String) words[0], (String) words[1], (String) words[2]));
            case "completeLogin" -> complete((String) words[0], (String) words[1], (String) words[2]);
            case "ofTicket" -> caller((String) words[0]);
            case "ofUser" -> active((String) words[0]);
            case "revalidate" -> active(((Caller) words[0]).getName());
            default -> throw new UnsupportedOperationException(method);
        });
        var tree = Fakes.fake(ClusterTree.class, (_, _) -> {
            if (keys.isEmpty()) {
                throw new TreeException(TreeError.ENOENT, "priv/authorized_keys");
            }
            return keys.getBytes(UTF_8);
        });
        shell = Fakes.start(folder, new Users(access, tree, new AuditLog() {
            @Override
            public void accepted(String program, String user, String from) {
                told.add(program + " accepted " + user + " from " + from);
            }

            @Override
            public void refused(String program, String user, String from, String why) {
                told.add(program + " refused " + user + " from " + from + ": " + why);
            }

            @Override
            public void read(String program, String user, String what) {
                throw new UnsupportedOperationException(what);
            }
        }));
        client.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        client.setUserAuthFactoriesNames("publickey", "password"); // else it tries a password in two ways
        client.start();
    }

    @AfterEach
    void stop() throws IOException {
        client.stop();
        shell.close();
    }

    /** Each has its name for a password. */
    private Ticket login(String user, String password, String from) throws AccessRefusedException {
        if (user.equals(locked) && from.equals("127.0.0.1")) {
            throw new AccessRefusedException("too many failed logins; wait a minute");
        }
        if (!user.startsWith(password + "@")) {
            throw new AccessRefusedException("authentication failure");
        }
        return new Ticket(user, user, "");
    }

    /** Only {@code admin@pve} has a second factor. */
    private static Ticket challenge(Ticket full) {
        return full.user().equals("admin@pve") ? new Ticket(full.user(), Ticket.CHALLENGE_START, "") : full;
    }

    private static Ticket complete(String user, String challenge, String code) throws AccessRefusedException {
        if (!challenge.equals(Ticket.CHALLENGE_START) || !code.equals("123456")) {
            throw new AccessRefusedException("authentication failure");
        }
        return new Ticket(user, user, "");
    }

    /** Logs in by keyboard-interactive, and returns the prompts. */
    private List<String> answer(String user, String password, String code) throws IOException {
        var prompts = new CopyOnWriteArrayList<String>();
        CoreModuleProperties.PASSWORD_PROMPTS.set(client, 2);
        client.setUserAuthFactoriesNames("keyboard-interactive");
        try (var session = connect(user)) {
            session.setUserInteraction(Fakes.fake(UserInteraction.class, (method, words) -> switch (method) {
                case "isInteractionAllowed" -> true;
                case "interactive" -> {
                    var prompt = ((String[]) words[4])[0];
                    prompts.add(prompt);
                    yield new String[] {prompt.startsWith("Password") ? password : code};
                }
                default -> null;
            }));
            session.auth().verify(PATIENCE);
        }
        return prompts;
    }

    @Test
    void keyboardInteractiveAsksForASecondFactorOnlyIfTheUserHasOne() throws Exception {
        assertThat(answer("root", "root", "")).containsExactly("Password: ");
        assertThat(nextTold()).isEqualTo("ssh accepted root@pam" + HERE);
        assertThat(answer("admin@pve", "admin", "123456")).containsExactly("Password: ", "TOTP code or recovery key: ");
        assertThat(nextTold()).isEqualTo("ssh accepted admin@pve" + HERE);
        assertThatThrownBy(() -> answer("admin@pve", "admin", "654321")).isInstanceOf(SshException.class);
        assertThatThrownBy(() -> answer("admin@pve", "wrong", "123456")).isInstanceOf(SshException.class);
        assertThat(told).containsOnly("ssh refused admin@pve" + HERE + ": authentication failure");
    }

    private Caller caller(String user) {
        boolean isAdministrator = user.equals(administrator);
        return new Caller() {
            @Override
            public String getName() {
                return user;
            }

            @Override
            public boolean isRoot() {
                return user.equals("root@pam");
            }

            @Override
            public boolean may(String privilege, String path) {
                return isAdministrator && privilege.equals("Permissions.Modify") && path.equals("/");
            }
        };
    }

    private Caller active(String user) throws AccessRefusedException {
        if (user.equals(disabled)) {
            throw new AccessRefusedException(user + " is disabled");
        }
        return caller(user);
    }

    private ClientSession connect(String user) throws IOException {
        return client.connect(user, "127.0.0.1", shell.port()).verify(PATIENCE).getSession();
    }

    private void comeIn(String user, String password) throws IOException {
        try (var session = connect(user)) {
            session.addPasswordIdentity(password);
            session.auth().verify(PATIENCE);
        }
    }

    private void comeIn(String user, KeyPair... pairs) throws IOException {
        try (var session = connect(user)) {
            List.of(pairs).forEach(session::addPublicKeyIdentity);
            session.auth().verify(PATIENCE);
        }
    }

    private String nextTold() throws InterruptedException {
        return String.valueOf(told.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void whoMayGiveRightsComesInWithAPassword() throws Exception {
        comeIn("root", "root");
        assertThat(nextTold()).isEqualTo("ssh accepted root@pam" + HERE);
        comeIn("admin@pve", "admin");
        assertThat(nextTold()).isEqualTo("ssh accepted admin@pve" + HERE);
        assertThat(told).isEmpty();
    }

    @Test
    void othersDoNotAlsoWithTheRightPassword() throws Exception {
        assertThatThrownBy(() -> comeIn("ann@pve", "ann")).isInstanceOf(SshException.class);
        assertThat(nextTold()).isEqualTo("ssh refused ann@pve" + HERE + ": the shell needs Permissions.Modify on /");
        assertThatThrownBy(() -> comeIn("root", "wrong")).isInstanceOf(SshException.class);
        assertThat(nextTold()).isEqualTo("ssh refused root@pam" + HERE + ": authentication failure");
    }

    @Test
    void whoHasFailedTooOftenWaitsHereToo() throws Exception {
        locked = "root@pam";
        assertThatThrownBy(() -> comeIn("root", "root")).isInstanceOf(SshException.class);
        assertThat(nextTold()).contains("refused root@pam" + HERE + ": too many failed logins");
        comeIn("admin@pve", "admin");
        assertThat(nextTold()).contains("accepted admin@pve");
    }

    private static KeyPair pair() throws GeneralSecurityException {
        return KeyUtils.generateKeyPair("ecdsa-sha2-nistp256", 256);
    }

    @Test
    void aKeyInTheTreeOpensTheShellOfRootUnlessItsOptionsLimitIt() throws Exception {
        var known = pair();
        var other = pair();
        assertThatThrownBy(() -> comeIn("root", known)).as("no file").isInstanceOf(SshException.class);
        assertThat(nextTold()).contains("refused root@pam" + HERE + ": none of the offered keys");
        var line = PublicKeyEntry.toString(known.getPublic());
        keys = "no key\n" + line + " ann\n";
        comeIn("root", other, known);
        assertThat(nextTold()).as("one of two").isEqualTo("ssh accepted root@pam" + HERE);
        assertThatThrownBy(() -> comeIn("admin@pve", known)).isInstanceOf(SshException.class);
        assertThat(nextTold()).contains("refused admin@pve");
        keys = "command=\"/bin/true\" " + line + "\n";
        assertThatThrownBy(() -> comeIn("root", known, other)).isInstanceOf(SshException.class);
        assertThat(nextTold()).contains("refused root@pam");
        assertThat(told).as("once for all keys of a client").isEmpty();
    }

    @Test
    void aCommandIsRunByTheShellOfTheNodeWithItsExitCode() throws Exception {
        try (var _ = Fakes.shell(Files.createDirectories(folder.resolve("run")));
                var session = connect("root")) {
            session.addPasswordIdentity("root");
            session.auth().verify(PATIENCE);
            try (var channel = session.createExecChannel("node:state")) {
                channel.open().verify(PATIENCE);
                assertThat(new String(channel.getInvertedOut().readAllBytes(), UTF_8))
                        .isEqualTo("node:state");
                channel.waitFor(EnumSet.of(ClientChannelEvent.CLOSED), PATIENCE);
                assertThat(channel.getExitStatus()).isEqualTo(3);
            }
        }
    }

    @Test
    void nothingElseIsReachedThroughIt() throws Exception {
        try (var session = connect("root")) {
            session.addPasswordIdentity("root");
            session.auth().verify(PATIENCE);
            try (var channel =
                    session.createDirectTcpipChannel(null, new SshdSocketAddress("127.0.0.1", shell.port()))) {
                assertThatThrownBy(() -> channel.open().verify(PATIENCE)).isInstanceOf(SshException.class);
            }
        }
    }

    @Test
    void disablingRootEndsItsSessionsAndStopsItsKeys() throws Exception {
        var key = pair();
        keys = PublicKeyEntry.toString(key.getPublic()) + "\n";
        try (var session = connect("root")) {
            session.addPublicKeyIdentity(key);
            session.auth().verify(PATIENCE);
            assertThat(nextTold()).contains("accepted");
            disabled = "root@pam";
            assertThat(session.waitFor(EnumSet.of(ClientSessionEvent.CLOSED), PATIENCE))
                    .contains(ClientSessionEvent.CLOSED);
            assertThat(nextTold()).endsWith("session closed: root@pam is disabled");
        }
        assertThatThrownBy(() -> comeIn("root", key)).isInstanceOf(SshException.class);
        assertThat(nextTold()).isEqualTo("ssh refused root@pam" + HERE + ": root@pam is disabled");
    }

    @Test
    void aSessionThatLostThePrivilegeStartsNoCommand() throws Exception {
        try (var _ = Fakes.shell(Files.createDirectories(folder.resolve("run")));
                var session = connect("admin@pve")) {
            session.addPasswordIdentity("admin");
            session.auth().verify(PATIENCE);
            assertThat(nextTold()).contains("accepted");
            administrator = "";
            var output = new ByteArrayOutputStream();
            assertThatThrownBy(() -> session.executeRemoteCommand("node:state", output, output, UTF_8))
                    .isInstanceOfAny(IOException.class, IllegalStateException.class);
            assertThat(output.size()).isZero();
            assertThat(nextTold()).endsWith("session closed: the shell needs Permissions.Modify on /");
        }
    }

    @Test
    void bouncyCastleIsUsedWithoutBeingRegisteredJvmWide() {
        assertThat(SecurityUtils.isBouncyCastleRegistered()).as("known to SSHD").isTrue();
        assertThat(Security.getProvider("BC")).isNull();
    }
}

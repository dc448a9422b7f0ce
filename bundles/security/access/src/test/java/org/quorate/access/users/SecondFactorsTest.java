package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.files.TreeFiles;
import org.quorate.health.Severity;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.files.FileProblem;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Logins with a second factor on two nodes that share one file system. */
class SecondFactorsTest {
    private static final String ANN = "ann@pve";
    private static final String PASSWORD = "secret5";
    private static final String HASH = "$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/";
    private static final String SECRET = "JBSWY3DPEHPK3PXP";
    private static final String URI = "otpauth://totp/ann@pve?secret=" + SECRET;
    private static final String FILE = """
            {"webauthn":{"rp":"a"},"users":{
            \t"ann@pve":{"totp":[{"id":"a1","extra":[1],"entry":"%s"}],
            \t"webauthn":[{"id":"w","entry":{"counter":7}}]}}}""".formatted(URI);

    private static final AtomicInteger SECONDS = new AtomicInteger();

    /** Shared, because generating the ticket key takes long. */
    private static final MemoryTree MEMORY = new MemoryTree(() -> Instant.ofEpochSecond(SECONDS.get()));

    private Set<String> failing = Set.of();
    private final ClusterTree tree = (ClusterTree) Proxy.newProxyInstance(
            ClusterTree.class.getClassLoader(), new Class<?>[] {ClusterTree.class}, (_, method, arguments) -> {
                if (failing.contains(method.getName())) {
                    var refusal = new TreeException(TreeError.EACCES, "no quorum");
                    if (method.getReturnType() == CompletableFuture.class) {
                        return CompletableFuture.failedFuture(refusal);
                    }
                    throw refusal;
                }
                try {
                    return method.invoke(MEMORY, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            });

    private Instant now = Instant.ofEpochSecond(1_800_000_000);
    private int client;
    private final UserDirectory one = new UserDirectory(tree, () -> now);
    private final UserDirectory two = new UserDirectory(tree, () -> now);
    private final Enrollments factors = new Enrollments(tree, new CurrentAccounts(tree), () -> now);

    @BeforeEach
    void setUp() {
        SECONDS.set((int) now.getEpochSecond());
        keys("x");
        put("priv/shadow.cfg", "ann:" + HASH + ":\nbob:" + HASH + ":\n");
        put("priv/tfa.cfg", FILE);
        put("priv/tfa-counters", "");
        put("domains.cfg", "");
    }

    private static void keys(String keys) {
        put("user.cfg", "user:ann@pve:1:0:::::" + keys + ":\nuser:bob@pve:1:0:::::" + SECRET + ":\n");
    }

    private static void put(String path, String text) {
        MEMORY.files().put(path, text.getBytes(UTF_8));
    }

    private static String text(String path) {
        return new TreeFiles(MEMORY).text(path);
    }

    private String code() {
        return Totp.ofUri(URI).code(now.getEpochSecond() / 30);
    }

    /** Each attempt has a new address, so that the limit for one address does not interfere. */
    private Ticket login(UserDirectory node, String response) throws Exception {
        var from = "127.0.0." + ++client;
        var challenge = node.beginLogin(ANN, PASSWORD, from);
        assertThat(challenge.isChallenge()).isTrue();
        return node.completeLogin(ANN, challenge.text(), response, from);
    }

    private void assertAccepted(UserDirectory node, String response) throws Exception {
        assertThat(node.ofTicket(login(node, response).text()).getName()).isEqualTo(ANN);
    }

    private static void assertRefused(ThrowingCallable attempt) {
        assertThatThrownBy(attempt).hasMessage("authentication failure");
    }

    private void fail(int times) {
        for (int i = 0; i < times; i++) {
            var node = i % 2 == 0 ? one : two;
            assertRefused(() -> login(node, "totp:000000"));
        }
    }

    @Test
    void aCodeWorksOnceInTheClusterAndOtherMembersSurvive() throws Exception {
        var ticket = login(one, "totp:" + code());
        assertThat(two.login(ANN, ticket.text(), "here").isChallenge()).isFalse();
        assertRefused(() -> login(two, code()));
        now = now.plusSeconds(30);
        assertAccepted(two, code().substring(0, 3) + " " + code().substring(3));
        assertThat(text("priv/tfa.cfg"))
                .isEqualTo(FILE.replaceAll("\\s", "")
                                .replace('"' + URI + '"', "{\"totp\":\"" + URI + "\",\"last-count\":60000001}")
                        + "\n");
    }

    @Test
    void aChallengeIsGoodForNothingElse() throws Exception {
        var full = login(one, code()).text();
        now = now.plusSeconds(30);
        var challenge = one.beginLogin(ANN, PASSWORD, "here").text();
        assertThat(challenge).startsWith("PVE:!tfa!{\"totp\"%3Atrue}:");
        assertThatThrownBy(() -> one.login(ANN, PASSWORD, "here")).hasMessageContaining("has a second factor");
        assertThatThrownBy(() -> one.ofTicket(challenge)).hasMessageContaining("invalid ticket");
        // The check of release 0.1.0, which knows no challenges.
        assertThat(Tickets.user(challenge, now, new TicketKeys(tree).verifying(), TicketFormat.PROXMOX))
                .isEmpty();
        assertRefused(() -> one.beginLogin(ANN, challenge, "here"));
        assertRefused(() -> one.completeLogin("bob@pve", challenge, code(), "here"));
        assertRefused(() -> one.completeLogin(ANN, full, code(), "here"));
        now = now.plusSeconds(601);
        assertRefused(() -> one.completeLogin(ANN, challenge, code(), "here"));
    }

    @Test
    void eightFailuresOnAnyNodesLockTotpUntilARecoveryKeyOrUnlock() throws Exception {
        var keys = factors.addRecoveryKeys(ANN);
        assertThat(keys).hasSize(10).noneMatch(text("priv/tfa.cfg")::contains);
        fail(7);
        assertAccepted(one, code());
        now = now.plusSeconds(60);
        fail(8);
        assertRefused(() -> login(one, code()));
        assertAccepted(two, "recovery:" + keys.get(3));
        assertRefused(() -> login(one, keys.get(3)));
        assertAccepted(one, code());
        now = now.plusSeconds(60);
        fail(8);
        assertThat(factors.unlock(ANN)).isTrue();
        assertThat(factors.unlock(ANN)).isFalse();
        assertAccepted(two, code());
    }

    @Test
    void aHundredWrongRecoveryKeysLockEverythingForAnHour() throws Exception {
        var key = factors.addRecoveryKeys(ANN).getFirst();
        put("priv/tfa-counters", "ann@pve 0 99 0\n");
        assertRefused(() -> login(one, "recovery:wrong"));
        assertRefused(() -> login(two, key));
        assertRefused(() -> login(two, code()));
        now = now.plusSeconds(3600);
        assertAccepted(two, key);
    }

    @Test
    void aCorrectPasswordDoesNotResetTheLimitOfAnAddress() throws Exception {
        for (int i = 0; i < 5; i++) {
            var challenge = one.beginLogin(ANN, PASSWORD, "here").text();
            assertRefused(() -> one.completeLogin(ANN, challenge, "000000", "here"));
        }
        assertThatThrownBy(() -> one.beginLogin(ANN, PASSWORD, "here")).hasMessageContaining("too many");
    }

    @Test
    void readsRecoveryKeysOfOtherWriters() throws Exception {
        // printf 0123-4567-89ab-cdef | openssl dgst -sha256 -hmac 00ff
        put("priv/tfa.cfg", """
                {"users":{"ann@pve":{"recovery":{"secret":"00ff","entries":[null,
                "bbbcbbc54721122c2b0a05045a88ea7ae6ce71c98b7ffd4002e3d726fb934e51"]}}}}""");
        assertAccepted(one, "0123-4567-89AB-CDEF");
        assertThatThrownBy(() -> one.beginLogin(ANN, PASSWORD, "here")).hasMessageContaining("no usable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "put"})
    void whileNothingCanBeWrittenTotpIsTrackedOnTheNode(String operation) throws Exception {
        var key = factors.addRecoveryKeys(ANN).getFirst();
        fail(1); // creates the ticket key
        failing = Set.of(operation);
        assertAccepted(one, code());
        assertRefused(() -> login(one, code()));
        assertThatThrownBy(() -> login(one, key)).hasMessageContaining("cannot be marked as used");
        for (int i = 0; i < 8; i++) {
            assertRefused(() -> login(two, "000000"));
        }
        assertRefused(() -> login(two, code()));
        failing = Set.of();
        assertRefused(() -> login(one, code()));
        assertRefused(() -> login(two, code()));
        assertAccepted(two, key);
    }

    @Test
    void oldSecretsFollowTheRealmAndWorkOnce() throws Exception {
        put("priv/tfa.cfg", "");
        keys("GEZDGNBVGY3TQOJQ " + SECRET);
        put("domains.cfg", "pve: pve\n\ttfa type=oath,digits=8,step=60\n");
        var code = Totp.ofUri(URI + "&digits=8").code(now.getEpochSecond() / 60);
        assertRefused(() -> login(one, code()));
        assertAccepted(one, code);
        assertRefused(() -> login(two, code));
        put("domains.cfg", "pve: pve\n\ttfa type=yubico\n");
        assertThatThrownBy(() -> one.beginLogin(ANN, PASSWORD, "here")).hasMessageContaining("cannot verify");
    }

    @Test
    void theLineFormatIsConvertedWithoutLosingAUser() throws Exception {
        var data = "{\"keys\":\"v2-" + SECRET + "\",\"config\":{\"step\":30,\"digits\":\"6\"}}";
        keys("x!oath");
        put(
                "priv/tfa.cfg",
                "\uFEFF# old\r\ncat@pve:u2f:eyJrZXlIYW5kbGUiOiJoIn0=\r\n\tann@pve:oath:"
                        + Base64.getEncoder().encodeToString(data.getBytes(UTF_8)));
        assertAccepted(one, code());
        assertRefused(() -> login(two, code()));
        assertThat(text("priv/tfa.cfg")).contains("\"cat@pve\":{\"u2f\":[", "{\"keyHandle\":\"h\"}");
    }

    @Test
    void recordsGetOnlyMembersThatProxmoxKnows() throws Exception {
        put("priv/tfa.cfg", "cat@pve:sms:e30=\n");
        assertThat(factors.addTotp(ANN, "phone", URI, code())).isPresent();
        fail(FactorState.MAX_TOTP_FAILURES);
        var file = new FactorStore(tree).read();
        assertThat(file.user(ANN).json()).containsOnlyKeys("totp", "totp-locked");
        assertThat(file.user("cat@pve").json()).containsOnlyKeys("yubico");
        assertThat(text("priv/tfa.cfg")).contains("\"entry\":\"sms:e30=\"");
    }

    @Test
    void enrollmentMarksTheUserUntilTheLastFactorIsRemoved() throws Exception {
        put("priv/tfa.cfg", "");
        keys("");
        assertThat(factors.addTotp(ANN, "phone", URI, "000000")).isEmpty();
        var id = factors.addTotp(ANN, "phone", URI, code()).orElseThrow();
        assertThat(text("user.cfg")).contains("ann@pve:1:0:::::x:");
        assertRefused(() -> login(one, code()));
        assertThat(factors.update(ANN, id, Optional.empty(), Optional.of(false)))
                .isTrue();
        assertThat(one.login(ANN, PASSWORD, "here").user()).isEqualTo(ANN);
        assertThat(factors.remove(ANN, "other")).isFalse();
        assertThat(factors.remove(ANN, id)).isTrue();
        assertThat(factors.enrollments()).isEmpty();
        assertThat(one.login(ANN, PASSWORD, "here").user()).isEqualTo(ANN);
    }

    @Test
    void factorsAreDeletedWithTheirUserAndNeverInherited() throws Exception {
        var accounts = new AccountFiles(tree);
        fail(1);
        accounts.change(file -> file.without(Kind.USER, ANN));
        assertThat(text("priv/tfa.cfg") + text("priv/tfa-counters"))
                .doesNotContain(ANN)
                .contains("\"rp\"");
        put("priv/tfa.cfg", FILE);
        accounts.change(file -> file.with(Kind.USER, ANN, Map.of("enable", "1")));
        assertThat(factors.enrollments()).isEmpty();
        put("priv/tfa.cfg", "{");
        accounts.change(file -> file.without(Kind.USER, ANN));
        assertThatThrownBy(() -> factors.addRecoveryKeys("bob@pve")).hasMessageContaining("is invalid");
        assertThat(text("priv/tfa.cfg")).isEqualTo("{");
    }

    private static List<FileProblem> check(String text) {
        var problems = new FactorFileCheck().check("priv/tfa.cfg", text.getBytes(UTF_8));
        assertThat(problems.toString()).doesNotContain(SECRET);
        return problems;
    }

    @Test
    void theCheckNamesLinesAndQuotesNoSecret() {
        assertThat(check("\uFEFF" + FILE.replace("\n", "\r\n")))
                .singleElement()
                .matches(problem -> problem.line() == 2 && problem.message().contains("type webauthn"));
        assertThat(check(FILE.replace("\"entry\":\"", "\"entry\":\u00A0\"")))
                .singleElement()
                .matches(problem -> problem.severity() == Severity.CRITICAL && problem.line() == 2)
                .matches(problem -> problem.message().contains("no-break space"));
        assertThat(check("\n" + SECRET)).singleElement().matches(problem -> problem.line() == 2);
        assertThat(check(FILE.replace(SECRET, SECRET + "1")).toString()).contains("must be Base32");
        assertThat(check(FILE.replace("\"totp\"", "\"TOTP\"")).toString()).contains("an unknown type");
        assertThat(check(FILE.replace("users", "Users")).toString()).contains("below 'users'");
        assertThat(check("")).isEmpty();
    }
}

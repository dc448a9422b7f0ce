package quorate.notifications.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.formats.Digest;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import quorate.notifications.config.NotificationConfig;

class EntryOperationsTest {
    private static final String FILE = NotificationConfig.FILE;
    private static final String SECRETS = NotificationConfig.PRIVATE_FILE;

    private boolean full;
    private Caller caller = new RootCaller();
    private final MemoryTree tree = new MemoryTree() {
        @Override
        public CompletableFuture<Long> put(String path, byte[] content) {
            return full && path.equals(FILE)
                    ? CompletableFuture.failedFuture(new TreeException(TreeError.ENOSPC, "no space"))
                    : super.put(path, content);
        }
    };
    private final DirectCalls calls = new DirectCalls(
            new SmtpOperations(tree),
            new SendmailOperations(tree),
            new WebhookOperations(tree),
            new MatcherOperations(tree));

    private record User(String getName, boolean isRoot, String privileges) implements Caller {
        @Override
        public boolean may(String privilege, String path) {
            return privileges.contains(privilege)
                    && path.equals(privilege.startsWith("Sys") ? "/" : "/mapping/notifications");
        }
    }

    /** Returns the reply or the refusal of {@code METHOD PATH NAME=VALUE...}. */
    private String call(String request) throws InterruptedException {
        var words = request.split(" ", -1);
        try {
            return "200 "
                    + calls.request(
                            caller,
                            words[0] + " /cluster/notifications/" + words[1],
                            Arrays.copyOfRange(words, 2, words.length));
        } catch (OperationException e) {
            return e.kind().status() + " " + (e.errors().isEmpty() ? e.getMessage() : e.errors());
        }
    }

    private void ok(String request) throws InterruptedException {
        assertThat(call(request)).isEqualTo("200 null");
    }

    @BeforeEach
    void configure() throws InterruptedException {
        tree.texts().put(FILE, "gotify: phone\n\tserver g\n");
        tree.texts().put(SECRETS, "gotify: phone\n\ttoken t\n");
        ok("POST endpoints/smtp name=mail server=m port=25 from-address=q@x mailto=a@x mailto=b@x password=hunter2");
        ok("PUT matchers/default-matcher target=mail target=phone invert-match=1");
    }

    @Test
    void theFilesHaveTheFormatOfProxmoxAndKeepOtherSections() throws Exception {
        assertThat(tree.texts().get(FILE)).isEqualTo("""
                gotify: phone
                \tserver g

                smtp: mail
                \tfrom-address q@x
                \tmailto a@x
                \tmailto b@x
                \tport 25
                \tserver m

                matcher: default-matcher
                \tinvert-match true
                \ttarget mail
                \ttarget phone
                """);
        assertThat(tree.texts().get(SECRETS)).isEqualTo("gotify: phone\n\ttoken t\n\nsmtp: mail\n\tpassword hunter2\n");
        var digest = Digest.of(tree.content(FILE));
        assertThat(call("GET endpoints/smtp/mail"))
                .contains("mailto=[a@x, b@x]", "digest=" + digest)
                .doesNotContain("hunter2");
        ok("PUT endpoints/smtp/mail delete=port delete=password digest=" + digest);
        assertThat(tree.texts().get(SECRETS)).endsWith("smtp: mail\n");
        assertThat(call("GET matchers")).contains("origin=modified-builtin", "invert-match=1");

        ok("DELETE matchers/default-matcher");
        ok("DELETE endpoints/smtp/mail");
        assertThat(call("GET matchers")).contains("origin=builtin", "target=[mail-to-root]");
        assertThat(tree.texts().get(FILE) + tree.texts().get(SECRETS)).doesNotContain("mail");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            POST endpoints/smtp name=new mailto=a@x password=p              | 400 {from-address=is required, server=is required}
            POST endpoints/sendmail name=phone mailto=a@x                   | 400 {name='phone' already exists
            POST endpoints/sendmail name=new mailto=-oQ                     | 400 {mailto=must be one mail address
            POST endpoints/sendmail name=new mailto=/tmp/file               | 400 {mailto=must be one mail address
            POST endpoints/webhook name=new method=get url=ftp://h          | 400 {url=must be an http or https URL
            POST endpoints/webhook name=new method=get url=http://h/{{#if}} | 400 {url=has an unsupported expression at character 10
            POST endpoints/webhook name=new method=get url={{secrets.a}}    | 400 {url=uses the secret 'a'
            POST endpoints/webhook name=new method=put url=http://h body={} | 400 {body=must have a value in Base64
            PUT endpoints/smtp/mail delete=mailto password=p                | 400 {mailto=is required
            PUT endpoints/smtp/mail delete=port port=1                      | 400 {delete=cannot set and delete
            PUT endpoints/smtp/mail delete=prot                             | 400 {delete=cannot delete 'prot'
            PUT endpoints/smtp/mail digest=00 password=p                    | 409 detected modified configuration
            PUT endpoints/sendmail/mail disable=1                           | 404 sendmail 'mail' does not exist
            DELETE endpoints/smtp/mail                                      | 400 {name='mail' is in use
            DELETE endpoints/sendmail/mail-to-root                          | 400 {name='mail-to-root' is built in
            POST matchers name=new target=gone                              | 400 {target='gone' does not exist
            POST matchers name=new match-field=regex:type=(                 | 400 {match-field=has an invalid pattern
            POST matchers name=new match-calendar=22-6                      | 400 {match-calendar=must be
            """)
    void aRefusalChangesNothing(String request, String reply) throws InterruptedException {
        var before = Map.copyOf(tree.texts());
        assertThat(call(request)).startsWith(reply);
        assertThat(tree.texts()).isEqualTo(before);
    }

    @Test
    void theSecretIsRestoredIfTheOtherFileCannotBeWritten() throws InterruptedException {
        full = true;
        assertThat(call("PUT endpoints/smtp/mail server=other password=other")).startsWith("409");
        assertThat(tree.texts().get(SECRETS)).contains("hunter2");
    }

    @Test
    void aWebhookKeepsTheSecretsThatAreNamedAndCommandsTakePlainText() throws Exception {
        ok(
                "POST endpoints/webhook name=hook method=post url=http://h secret=name=a,value=MQ== secret=name=b,value=Mg==");
        ok("PUT endpoints/webhook/hook secret=name=a secret=name=c,value=Mw==");
        assertThat(call("PUT endpoints/webhook/hook secret=name=b")).isEqualTo("400 {secret=needs a value}");
        calls.command("notification", "webhook", "set", "hook", "--header", "X-A: 1", "--body", "a\nb");

        assertThat(tree.texts().get(SECRETS))
                .endsWith("webhook: hook\n\tsecret name=a,value=MQ==\n\tsecret name=c,value=Mw==\n");
        assertThat(call("GET endpoints/webhook"))
                .contains("secret=[name=a, name=c]", "header=[name=X-A,value=MQ==]", "body=YQpi");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | Sys.Audit                           | GET matchers
            200 | Mapping.Use                         | GET matchers
            403 | Mapping.Use                         | GET endpoints/smtp
            403 | Mapping.Use                         | GET endpoints/smtp/mail
            200 | Mapping.Modify                      | GET endpoints/smtp/mail
            200 | Mapping.Modify                      | POST matchers name=new
            403 | Mapping.Audit                       | DELETE matchers/default-matcher
            403 | Mapping.Modify                      | POST endpoints/sendmail name=new mailto=a
            403 | Mapping.Modify Sys.Audit            | PUT endpoints/smtp/mail port=1
            403 | Sys.AccessNetwork                   | PUT endpoints/smtp/mail port=1
            200 | Mapping.Modify Sys.Audit Sys.Modify | PUT endpoints/smtp/mail port=1
            200 | Mapping.Modify Sys.AccessNetwork    | PUT endpoints/smtp/mail port=1
            """)
    void thePrivilegesAreThoseOfProxmox(String status, String privileges, String request) throws InterruptedException {
        caller = new User("joe@pve", false, privileges);
        assertThat(call(request)).startsWith(status);
    }
}

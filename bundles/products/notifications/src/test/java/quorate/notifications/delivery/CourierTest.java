package quorate.notifications.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.events.Severity;
import org.quorate.plugin.kit.MemoryTree;
import quorate.notifications.config.NotificationConfig;
import quorate.notifications.config.Pair;
import quorate.notifications.core.Notification;
import quorate.notifications.core.Outcome;
import quorate.notifications.core.Topic;

/** Uses a script of its own as sendmail. {@code NotificationsTest} covers SMTP with a real server. */
@Tag("slow")
@Timeout(120)
class CourierTest {
    private static final String TEXT = "Grüße \"a\" \\ $1 &b=/?# {{ secrets.token }}\nBcc: c@example.com\n.\n";
    private static final Notification MESSAGE =
            Notification.of("", 5000, TEXT, TEXT, List.of(new Topic("fencing", Severity.ERROR, "n3", "")));

    private final MemoryTree tree = new MemoryTree();
    private Duration timeout = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private Outcome send(String type, String... keys) throws InterruptedException {
        var config = NotificationConfig.parse(
                (type + ": it\n\t" + String.join("\n\t", keys)).getBytes(UTF_8),
                ("webhook: it\n\tsecret " + Pair.format("token", "s3/cret")).getBytes(UTF_8));
        return new Courier(tree, "n1", directory.resolve("sendmail"), timeout)
                .send(config.target("it").orElseThrow(), MESSAGE);
    }

    private void installSendmail(String script) throws IOException {
        var program = Files.writeString(directory.resolve("sendmail"), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void textStaysTextInTheUrlTheHeadersAndJson() throws Exception {
        try (var receiver = new Receiver()) {
            var body = """
                    {"a": "{{ message }}", "b": "{{ escape message }}", "c": {{ json message }}, "t": {{timestamp}}, "f": {{ json fields }}}""";
            var outcome = send(
                    "webhook",
                    "method post",
                    "url " + receiver.url() + "/{{ secrets.token }}?m={{ message }}",
                    "header " + Pair.format("X-Text", "{{ severity }} {{ message }}"),
                    "body " + Pair.encode(body));

            assertThat(outcome).isEqualTo(Outcome.DELIVERED);
            var request = receiver.requests.take();
            assertThat(request.uri()).hasPath("/s3/cret").hasQuery("m=" + TEXT);
            assertThat(request.uri().getRawQuery()).doesNotContain("&");
            assertThat(request.headers().getFirst("X-Text"))
                    .startsWith("error Gr??e")
                    .endsWith("Bcc: c@example.com .");
            assertThat(JsonParser.parseString(request.body()))
                    .isEqualTo(new Gson()
                            .toJsonTree(Map.of(
                                    "a",
                                    TEXT,
                                    "b",
                                    TEXT,
                                    "c",
                                    TEXT,
                                    "t",
                                    5,
                                    "f",
                                    Map.of("type", "fencing", "hostname", "n3"))));
        }
    }

    @Test
    void aRedirectIsAFailure() throws Exception {
        try (var receiver = new Receiver()) {
            receiver.status = 307;
            assertThat(send("webhook", "method get", "url " + receiver.url()))
                    .isEqualTo(new Outcome(Outcome.Kind.FAILED, "the server replied with HTTP status 307"));
            assertThat(receiver.requests).hasSize(1);
        }
    }

    @Test
    void textStaysTextInMailHeadersAndInTheArgumentsOfSendmail() throws Exception {
        installSendmail("printf '%s\\n' \"$@\" >\"$0.args\"; cat >\"$0.mail\"");
        tree.texts().put("user.cfg", "user:ann@pve:1:0:::ann@example.com:::\nuser:bob@pve:1:0:::-X@example.com:::\n");
        tree.texts().put("datacenter.cfg", "email_from: dc@example.com\n");
        var author = "Jörg \"J\" <j@example.com>, Ops";

        var outcome = send(
                "sendmail",
                "mailto o'neil@example.com",
                "mailto-user ann@pve",
                "mailto-user bob@pve",
                "author " + author);

        assertThat(outcome)
                .isEqualTo(new Outcome(Outcome.Kind.DELIVERED, "user.cfg has no valid mail address for bob@pve"));
        assertThat(Files.readAllLines(directory.resolve("sendmail.args")))
                .containsExactly("-i", "-f", "dc@example.com", "--", "o'neil@example.com", "ann@example.com");
        var mail =
                new MimeMessage(null, new ByteArrayInputStream(Files.readAllBytes(directory.resolve("sendmail.mail"))));
        assertThat(mail.getSubject())
                .isEqualTo("[n1] " + TEXT.replace('\n', ' ').strip());
        assertThat(mail.getAllRecipients()).hasSize(2);
        assertThat(mail.getFrom())
                .extracting(from -> ((InternetAddress) from).getPersonal())
                .containsExactly(author);
        assertThat(mail.getMessageID()).contains(MESSAGE.id());
        assertThat(mail.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo(TEXT);
    }

    @Test
    void aMissingOrFailingSendmailIsExplained() throws Exception {
        assertThat(send("sendmail", "mailto root").problem()).contains("sendmail is missing; install");
        installSendmail("echo the queue is full >&2; exit 75");
        assertThat(send("sendmail", "mailto root").problem()).endsWith("exited with code 75: the queue is full");
    }

    @Test
    void aSilentServerTimesOut() throws Exception {
        timeout = Duration.ofSeconds(1);
        try (var silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(send("smtp", "server 127.0.0.1", "port " + silent.getLocalPort(), "mailto a", "from-address b"))
                    .isEqualTo(new Outcome(Outcome.Kind.FAILED, "no result within 1 s"));
        }
    }
}

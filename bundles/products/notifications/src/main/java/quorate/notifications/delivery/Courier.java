package quorate.notifications.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.quorate.access.SecretMask;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import quorate.notifications.config.Entry;
import quorate.notifications.config.Pair;
import quorate.notifications.config.Schema;
import quorate.notifications.config.Template;
import quorate.notifications.core.Excerpt;
import quorate.notifications.core.Notification;
import quorate.notifications.core.Outcome;

/** Makes one attempt to deliver a message. Needs no quorum. Thread safe. */
public final class Courier {
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final ClusterTree tree;
    private final String node;
    private final Path sendmail;
    private final Duration timeout;

    /** Creates a courier that uses the machine's sendmail. */
    public Courier(ClusterTree tree, String node) {
        this(tree, node, Path.of("/usr/sbin/sendmail"), TIMEOUT);
    }

    Courier(ClusterTree tree, String node, Path sendmail, Duration timeout) {
        this.tree = tree;
        this.node = node;
        this.sendmail = sendmail;
        this.timeout = timeout;
    }

    /** Sends a message, and waits at most 25 seconds for the result. */
    public Outcome send(Entry target, Notification message) throws InterruptedException {
        var attempt = new FutureTask<>(() -> attempt(target, message));
        // On a virtual thread, a hanging name lookup would occupy one of the node's few carrier threads.
        var thread = Thread.ofPlatform()
                .daemon()
                .name("notifications-" + target.name())
                .unstarted(attempt);
        thread.setContextClassLoader(Smtp.providers());
        thread.start();
        Outcome outcome;
        try {
            outcome = attempt.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            outcome = new Outcome(Outcome.Kind.FAILED, describe(e));
        } catch (TimeoutException _) {
            outcome = new Outcome(Outcome.Kind.FAILED, "no result within " + timeout.toSeconds() + " s");
        } finally {
            attempt.cancel(true);
        }
        return new Outcome(outcome.kind(), Excerpt.oneLine(withoutSecrets(outcome.problem(), target), 300));
    }

    private Outcome attempt(Entry target, Notification plain)
            throws IOException, InterruptedException, TreeException, MessagingException, GeneralSecurityException {
        var error = Schema.errors(target).entrySet().stream().findFirst();
        if (error.isPresent()) {
            throw new IOException(error.get().getKey() + " " + error.get().getValue());
        }
        var message = plain.from(clusterName());
        return switch (target.type()) {
            case "webhook" -> Webhook.send(target, message, Trust.context(tree));
            case "smtp" -> Smtp.send(target, Mail.compose(target, message, tree), Trust.context(tree));
            default -> Sendmail.send(sendmail, Mail.compose(target, message, tree));
        };
    }

    private String clusterName() throws TreeException {
        return JsonParser.parseString(new String(tree.contentOrEmpty(".members"), UTF_8)) instanceof JsonObject members
                        && members.get("cluster") instanceof JsonObject cluster
                ? cluster.get("name").getAsString()
                : node;
    }

    private static String describe(ExecutionException failure) {
        var text = "";
        for (var cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof InvalidAlgorithmParameterException
                    && String.valueOf(cause.getMessage()).contains("trustAnchors")) {
                return "this node trusts no CA; install ca-certificates and restart it, or add the CA to " + Trust.FILE;
            }
            if (cause instanceof CertPathBuilderException) {
                return "the server's certificate is not trusted; add its CA to " + Trust.FILE;
            }
            if (cause instanceof SSLException
                    && String.valueOf(cause.getMessage()).contains("unrecognized SSL message")) {
                return "the server does not expect TLS on this port; check the port, and the mode or URL";
            }
            var part = Objects.requireNonNullElse(
                            cause.getMessage(), cause.getClass().getSimpleName())
                    .strip();
            text = text.isEmpty() ? part : text.contains(part) ? text : text + ": " + part;
        }
        return text;
    }

    /** A server may quote what it has received. */
    private static String withoutSecrets(String problem, Entry target) {
        var secrets = Stream.concat(
                        target.all("password").stream(), Pair.values(target.all("secret")).values().stream())
                .filter(secret -> !secret.isEmpty())
                .flatMap(secret -> Stream.of(secret, Pair.encode(secret), Template.urlEncode(secret)))
                .toList();
        return SecretMask.text(SecretMask.values(problem, secrets));
    }
}

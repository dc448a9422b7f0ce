package quorate.notifications.delivery;

import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import quorate.notifications.config.Entry;
import quorate.notifications.core.Outcome;

/** Submits mail to a server. */
final class Smtp {
    private static final int TIMEOUT_MILLIS = 20_000;

    private Smtp() {}

    /** Returns the context class loader in which Jakarta Mail finds its implementation. */
    static ClassLoader providers() {
        return Objects.requireNonNull(SMTPTransport.class.getClassLoader());
    }

    static Outcome send(Entry target, Mail mail, SSLContext tls) throws MessagingException, InterruptedException {
        var mode = target.get("mode", "tls");
        var port = target.get(
                "port",
                switch (mode) {
                    case "tls" -> "465";
                    case "starttls" -> "587";
                    default -> "25";
                });
        var user = target.get("username", "");
        try (var transport = new SMTPTransport(Session.getInstance(settings(mode, tls)), null)) {
            transport.connect(
                    target.get("server", ""),
                    Integer.parseInt(port),
                    user.isEmpty() ? null : user,
                    user.isEmpty() ? null : target.get("password", ""));
            if (Thread.interrupted()) {
                throw new InterruptedException("the attempt already counts as failed");
            }
            transport.sendMessage(mail.content(), mail.content().getAllRecipients());
            return new Outcome(Outcome.Kind.DELIVERED, mail.problem());
        } catch (SendFailedException e) {
            if (e.getValidSentAddresses() != null && e.getValidSentAddresses().length > 0) {
                // A retry would repeat the mail for those who have it.
                var refused = new ArrayList<>(mail.to());
                Stream.of(e.getValidSentAddresses()).map(Object::toString).forEach(refused::remove);
                return new Outcome(
                        Outcome.Kind.DELIVERED, "the server refused the recipients " + String.join(", ", refused));
            }
            if (e instanceof SMTPSendFailedException reply && reply.getReturnCode() >= 500) {
                return new Outcome(Outcome.Kind.REJECTED, "the server replied " + e.getMessage());
            }
            throw e;
        }
    }

    private static Properties settings(String mode, SSLContext tls) {
        var settings = new Properties();
        settings.put("mail.smtp.ssl.enable", mode.equals("tls"));
        settings.put("mail.smtp.starttls.enable", mode.equals("starttls"));
        settings.put("mail.smtp.starttls.required", mode.equals("starttls"));
        settings.put("mail.smtp.ssl.socketFactory", tls.getSocketFactory());
        settings.put("mail.smtp.ssl.checkserveridentity", true);
        settings.put("mail.smtp.socketFactory.fallback", false);
        settings.put("mail.smtp.sendpartial", true);
        settings.put("mail.smtp.quitwait", false);
        settings.put("mail.smtp.connectiontimeout", TIMEOUT_MILLIS);
        settings.put("mail.smtp.timeout", TIMEOUT_MILLIS);
        return settings;
    }
}

package quorate.notifications.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.activation.DataHandler;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.quorate.access.UserConfig;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import quorate.notifications.config.Entry;
import quorate.notifications.config.Schema;
import quorate.notifications.core.Excerpt;
import quorate.notifications.core.Notification;

/**
 * A mail with its envelope.
 *
 * @param problem names the users who were left out; otherwise empty
 */
record Mail(String from, List<String> to, MimeMessage content, String problem) {
    static Mail compose(Entry target, Notification message, ClusterTree tree)
            throws TreeException, IOException, MessagingException {
        var users = UserConfig.parse(tree.contentOrEmpty("user.cfg")).entries(UserConfig.Kind.USER);
        var to = new LinkedHashSet<>(target.all("mailto"));
        var missing = new ArrayList<String>();
        for (var user : target.all("mailto-user")) {
            var address = users.getOrDefault(user, Map.of()).getOrDefault("email", "");
            if (address.matches(Schema.ADDRESS)) {
                to.add(address);
            } else {
                missing.add(user);
            }
        }
        var problem = missing.isEmpty() ? "" : "user.cfg has no valid mail address for " + String.join(", ", missing);
        if (to.isEmpty()) {
            throw new IOException(problem);
        }
        var options = DatacenterConfig.parse(tree.contentOrEmpty(DatacenterConfig.FILE))
                .options();
        var from = target.get("from-address", options.getOrDefault("email_from", "root"));
        if (!from.matches(Schema.ADDRESS)) {
            throw new IOException("email_from in datacenter.cfg is not a plain mail address; set from-address");
        }
        var content = content(message);
        content.setFrom(new InternetAddress(from, Excerpt.oneLine(target.get("author", "Quorate"), 256), UTF_8.name()));
        content.setRecipients(Message.RecipientType.TO, String.join(",", to));
        content.saveChanges();
        return new Mail(from, List.copyOf(to), content, problem);
    }

    private static MimeMessage content(Notification message) throws MessagingException {
        var content = new MimeMessage(Session.getInstance(new Properties())) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + message.id() + "@notifications.quorate>");
            }
        };
        // A reader would decode "=?" as the start of an encoded word.
        content.setSubject(message.title().replace("=?", "= ?"), UTF_8.name());
        content.setSentDate(new Date(message.time()));
        content.setHeader("Auto-Submitted", "auto-generated");
        // Unlike setText, this needs no content handler, and so no implementation of Jakarta Activation.
        content.setDataHandler(
                new DataHandler(new ByteArrayDataSource(message.text().getBytes(UTF_8), "text/plain; charset=UTF-8")));
        return content;
    }
}

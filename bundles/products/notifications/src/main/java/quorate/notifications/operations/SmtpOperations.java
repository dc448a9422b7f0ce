package quorate.notifications.operations;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Defines the targets that use a mail server. */
@Component(service = OperationProvider.class)
@Placeholders({"TYPE=smtp", "PATH=endpoints/smtp", "KIND=SMTP target", "SECRET=password"})
public final class SmtpOperations extends EntryOperations<SmtpOperations.Parameters> {
    /** The keys of the section. */
    public record Parameters(
            @Field("host name or IP address; required for a new target")
            Optional<String> server,

            @Field(value = "port (default: 465 for tls, 587 for starttls, 25 for insecure)", least = 1, most = 65_535)
            Optional<Integer> port,

            @Field(
                    value = "encryption (default: tls)",
                    pattern = "insecure|starttls|tls",
                    rule = "insecure, starttls or tls")
            Optional<String> mode,

            @Field("user name for the login") Optional<String> username,

            @Secret
            @Field(
                    value = "password for the login",
                    pattern = "(?U)(\\S(.*\\S)?)?",
                    rule = "one line without a space at either end",
                    longest = 4096)
            Optional<String> password,

            Addresses addresses)
            implements Keys {}

    /** Creates the operations. */
    @Activate
    public SmtpOperations(@Reference ClusterTree tree) {
        super(tree, "smtp");
    }
}

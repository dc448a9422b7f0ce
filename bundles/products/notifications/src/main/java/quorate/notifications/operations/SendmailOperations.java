package quorate.notifications.operations;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.tree.ClusterTree;

/** Defines the targets that use the nodes' sendmail. */
@Component(service = OperationProvider.class)
@Placeholders({"TYPE=sendmail", "PATH=endpoints/sendmail", "KIND=sendmail target", "SECRET="})
public final class SendmailOperations extends EntryOperations<Keys.Addresses> {
    /** Creates the operations. */
    @Activate
    public SendmailOperations(@Reference ClusterTree tree) {
        super(tree, "sendmail");
    }
}

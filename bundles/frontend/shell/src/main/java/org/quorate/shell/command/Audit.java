package org.quorate.shell.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.status.ClusterLog;

/**
 * Tells the cluster log who has given a command that changes the cluster, or tried to, as the REST API does of its calls. For Gogo these
 * are commands of the same names that rank higher; help finds the real ones behind them.
 */
@Component(
        service = {},
        immediate = true)
public final class Audit {
    /** Session variable with the name of the user, as {@code root@pam}. */
    public static final String USER = ".quorate.user";

    private static final String TAG = "shell";
    private static final String PVECM = "pvecm";
    private static final int ABOVE_THE_COMMAND = 1;

    private final CommandProcessorImpl processor;
    private final List<Audited> commands = new ArrayList<>();

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ClusterLog log;

    /** Of each session from now on. */
    @Activate
    public Audit(
            @Reference CommandProcessor processor,
            @Reference NodelistCommands nodelist,
            @Reference PvecmCommands pvecm,
            @Reference AccessCommands access) {
        this.processor = (CommandProcessorImpl) processor;
        add(PVECM, nodelist, "addnode", "delnode", "token", "updatecerts");
        add(PVECM, pvecm, "expected");
        add("pveum", access, "passwd");
    }

    @Reference
    void device(DeviceCommands device) {
        add(PVECM, device, "qdevice");
    }

    @Reference
    void departure(DepartureCommands departure) {
        add(PVECM, departure, "withdraw");
    }

    /** Words of these commands must have no secrets among them. */
    void add(String scope, Object target, String... functions) {
        for (var function : functions) {
            var audited = new Audited(scope, target, function);
            commands.add(audited);
            processor.addCommand(scope, audited, function, ABOVE_THE_COMMAND);
        }
    }

    @Deactivate
    void close() {
        commands.forEach(command -> processor.removeCommand(command.scope, command.function, command));
    }

    private final class Audited extends CommandProxy {
        private final String scope;
        private final String function;

        Audited(String scope, Object target, String function) {
            super(target, function);
            this.scope = scope;
            this.function = function;
        }

        @Override
        public Object execute(CommandSession session, List<Object> arguments) throws Exception {
            var words = arguments.stream().map(word -> " " + word).collect(Collectors.joining());
            var outcome = "failed";
            try {
                var result = super.execute(session, arguments);
                outcome = "done";
                return result;
            } finally {
                var present = log;
                if (present != null) {
                    present.log(
                            ClusterLog.INFO,
                            String.valueOf(session.get(USER)),
                            TAG,
                            scope + ":" + function + words + ": " + outcome);
                }
            }
        }
    }
}

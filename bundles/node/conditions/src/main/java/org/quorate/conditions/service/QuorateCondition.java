package org.quorate.conditions.service;

import java.time.Duration;
import java.util.List;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.condition.Condition;
import org.quorate.condition.WhileQuorate;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumListener;

/**
 * Registers the condition {@code quorate} while this node is quorate. The listener is not a component: the quorum service references all
 * listeners, and the component runtime can fail to bind a reference in a cycle.
 */
@Component(immediate = true, reference = @Reference(name = "quorum", service = Quorum.class))
public final class QuorateCondition {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ConditionPublisher publisher;
    private final ServiceRegistration<QuorumListener> listener;

    /** Starts without the condition; the first tally follows at once. */
    @Activate
    public QuorateCondition(BundleContext context) {
        var condition =
                new ConditionPublisher(context, WhileQuorate.CONDITION_ID, List.of(Condition.class), TIMEOUT, () -> {});
        condition.open();
        publisher = condition;
        QuorumListener update = status -> condition.set(status.quorate() ? Condition.INSTANCE : null);
        listener = context.registerService(QuorumListener.class, update, null);
    }

    @Deactivate
    void stop() throws InterruptedException {
        listener.unregister();
        publisher.close();
    }
}

package org.quorate.conditions.service;

import java.time.Duration;
import java.util.List;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.condition.Condition;
import org.quorate.condition.WhileQuorate;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;

/** Registers the condition {@code quorate} while this node is quorate. */
@Component(immediate = true, reference = @Reference(name = "quorum", service = Quorum.class))
public final class QuorateCondition implements QuorumListener {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ConditionPublisher publisher;

    /** Starts without the condition; the first tally follows at once. */
    @Activate
    public QuorateCondition(BundleContext context) {
        publisher =
                new ConditionPublisher(context, WhileQuorate.CONDITION_ID, List.of(Condition.class), TIMEOUT, () -> {});
        publisher.open();
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        publisher.set(status.quorate() ? Condition.INSTANCE : null);
    }

    @Deactivate
    void stop() throws InterruptedException {
        publisher.close();
    }
}

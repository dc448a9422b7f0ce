package org.quorate.fence.command;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Component;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePlan;
import org.quorate.fence.FenceProof;
import org.quorate.spi.command.ResultRenderer;

/** Renders the results of the {@code fence:} commands for the shell. */
@Component
public final class FenceRenderer implements ResultRenderer {
    @Override
    public Optional<String> render(Object result) {
        return switch (result) {
            case FenceOutcome outcome -> Optional.of(FenceText.outcome(outcome));
            case FenceProof proof -> Optional.of(FenceText.proofs(List.of(proof)));
            case FenceChange change -> Optional.of(AdministrationText.change(change));
            case FencePlan plan -> Optional.of(AdministrationText.plan(plan));
            case FenceLimit limit -> Optional.of(AdministrationText.limit(limit));
            default ->
                ResultRenderer.listOf(FencePath.class, result)
                        .map(FenceText::paths)
                        .or(() ->
                                ResultRenderer.listOf(FenceProof.class, result).map(FenceText::proofs))
                        .or(() -> ResultRenderer.listOf(FenceAgentInfo.class, result)
                                .map(FenceText::agents));
        };
    }
}

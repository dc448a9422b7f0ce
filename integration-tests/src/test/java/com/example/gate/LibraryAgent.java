package com.example.gate;

import com.example.gate.library.Library;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;

/** A delayed fence agent whose constructor calls a library. */
@Component(property = FenceAgent.NAME + "=fence_library")
public final class LibraryAgent implements FenceAgent {
    public LibraryAgent() {
        Library.connect();
    }

    @Override
    public AgentMetadata metadata() {
        return new AgentMetadata("An example", false, List.of());
    }

    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
        return new AgentAnswer.Power(true);
    }
}

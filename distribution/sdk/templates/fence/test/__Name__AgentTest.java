package __package__;

import java.io.IOException;
import org.quorate.plugin.kit.FenceAgentContract;
import org.quorate.plugin.kit.TestDevice;
import org.quorate.spi.fence.FenceAgent;

class __Name__AgentTest extends FenceAgentContract {
    @Override
    protected FenceAgent agent() {
        return new __Name__Agent();
    }

    @Override
    protected TestDevice newDevice() throws IOException {
        return new FakeSwitch();
    }
}

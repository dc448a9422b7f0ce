package org.quorate.fence.ipmi;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.quorate.plugin.kit.FenceAgentContract;
import org.quorate.plugin.kit.TestDevice;
import org.quorate.spi.fence.FenceAgent;

/** The agent against a BMC on loopback. */
@Tag("slow")
class IpmiContractTest extends FenceAgentContract {
    @Override
    protected FenceAgent agent() {
        return new IpmiAgent();
    }

    @Override
    protected TestDevice newDevice() throws IOException {
        var bmc = new FakeBmc(FakeBmc.Model.SUITE_17);
        return new Device(bmc, bmc.parameters());
    }

    private record Device(FakeBmc bmc, Map<String, String> parameters) implements TestDevice {
        @Override
        public boolean isOn() {
            return bmc.poweredOn;
        }

        @Override
        public void setOn(boolean on) {
            bmc.poweredOn = on;
        }

        @Override
        public void inject(Fault fault) {
            switch (fault) {
                case UNREACHABLE -> bmc.close();
                case UNRESPONSIVE -> bmc.silent = true;
                case STUCK -> bmc.stuck = true;
            }
        }

        @Override
        public void close() {
            bmc.close();
        }
    }
}

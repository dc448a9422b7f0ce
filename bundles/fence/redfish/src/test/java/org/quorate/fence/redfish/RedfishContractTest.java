package org.quorate.fence.redfish;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.quorate.plugin.kit.FenceAgentContract;
import org.quorate.plugin.kit.TestDevice;
import org.quorate.plugin.kit.redfish.BmcModel;
import org.quorate.plugin.kit.redfish.RedfishMock;
import org.quorate.plugin.kit.redfish.RedfishMock.Response;
import org.quorate.spi.fence.FenceAgent;

/** The agent against a BMC on loopback. */
@Tag("slow")
class RedfishContractTest extends FenceAgentContract {
    @Override
    protected FenceAgent agent() {
        return new RedfishAgent();
    }

    @Override
    protected TestDevice newDevice() throws Exception {
        var bmc = new RedfishMock(BmcModel.ILO5);
        return new Device(bmc, Devices.pinned(bmc));
    }

    private record Device(RedfishMock bmc, Map<String, String> parameters) implements TestDevice {
        @Override
        public boolean isOn() {
            return bmc.system().isOn();
        }

        @Override
        public void setOn(boolean on) {
            bmc.system().setState(on ? "On" : "Off");
        }

        @Override
        public void inject(Fault fault) {
            switch (fault) {
                case UNREACHABLE -> bmc.close();
                case UNRESPONSIVE -> bmc.intercept(_ -> Optional.of(Response.NONE));
                case STUCK -> bmc.system().setStuck(true);
            }
        }

        @Override
        public void close() {
            bmc.close();
        }
    }
}

package org.quorate.fence.redfish;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.quorate.plugin.kit.redfish.BmcModel;
import org.quorate.plugin.kit.redfish.RedfishMock;
import org.quorate.plugin.kit.redfish.RedfishMock.Request;
import org.quorate.plugin.kit.redfish.RedfishMock.Response;

/** Gives each test a BMC, and checks that the test leaves no session open. */
abstract class WithBmc {
    static final String SYSTEM = "/redfish/v1/Systems/1";
    static final Predicate<Request> READ = request -> request.path().equals(SYSTEM);
    static final Predicate<Request> RESET = request -> request.path().endsWith("ComputerSystem.Reset");
    static final Predicate<Request> LOGIN = request -> request.path().endsWith("/Sessions");

    RedfishMock bmc;

    @BeforeEach
    void start() throws Exception {
        bmc = new RedfishMock(BmcModel.ILO5);
    }

    @AfterEach
    void stop() {
        bmc.close();
        assertThat(bmc.openSessions()).as("open sessions").isZero();
    }

    void answer(Predicate<Request> which, Response response) {
        bmc.intercept(request -> Optional.of(response).filter(_ -> which.test(request)));
    }

    void answerFirst(int times, Predicate<Request> which, Response response) {
        var left = new AtomicInteger(times);
        answer(which.and(_ -> left.getAndDecrement() > 0), response);
    }
}

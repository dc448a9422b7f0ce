package org.quorate.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.plugin.kit.FakeRuntime.Bug;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceRuntime;

/** A correct runtime passes the inherited tests, and each of them catches a planted bug. */
class ResourceRuntimeContractTest extends ResourceRuntimeContract {
    private final Map<String, FakeRuntime.Service> machine = new ConcurrentHashMap<>();
    private @Nullable Bug planted;

    @Override
    protected ResourceRuntime newRuntime() {
        return new FakeRuntime(machine, planted);
    }

    @Override
    protected TestResource newResource(String name) {
        return machine.computeIfAbsent(name, FakeRuntime.Service::new);
    }

    @Override
    protected List<Resource> invalidResources() {
        return List.of(new Resource("web", Map.of("port", "http")));
    }

    @Override
    protected List<String> secrets() {
        return List.of(FakeRuntime.TOKEN);
    }

    @Override
    protected Duration shortTimeout() {
        return Duration.ofMillis(20);
    }

    @Override
    protected Duration tolerance() {
        return planted == Bug.IGNORES_TIMEOUT ? Duration.ZERO : super.tolerance();
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedBugIsCaught(Bug bug) {
        planted = bug;
        assertThatThrownBy(() -> Checks.run(this, bug.check))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(bug.message)
                .hasMessageNotContaining(FakeRuntime.TOKEN);
    }

    @Test
    void everyCheckHasAPlantedBug() {
        assertThat(Arrays.stream(Bug.values()).map(bug -> bug.check))
                .hasSameElementsAs(Checks.of(ResourceRuntimeContract.class));
    }
}

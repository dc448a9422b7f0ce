package org.quorate.rest.request;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

class GuardTest {
    interface Routes {
        @Allowed(value = "VM.Audit", path = "/vms/{vmid}/{name}")
        void read(
                @PathParam("vmid") @Field(value = "guest ID", least = 100) long vmid,
                @PathParam("name") @Field("name") String name);
    }

    @ParameterizedTest
    @CsvSource({"100, /vms/100/007", "0100, /vms/100/007", "000100, /vms/100/007", "x, /vms/x/007"})
    void thePrivilegeIsCheckedOnTheNumberThatTheRouteReceives(String vmid, String expected)
            throws NoSuchMethodException {
        var declaration = ResourceDeclarations.of(Routes.class.getMethod("read", long.class, String.class));
        var path = Map.of("vmid", List.of(vmid), "name", List.of("007"));
        assertThat(declaration.aclPath(declaration.allowed().orElseThrow(), path))
                .isEqualTo(expected);
    }
}

package org.quorate.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.rest.Field;

class SubcommandsTest {
    public static final class Disk implements OperationProvider {
        @Operation("Show the disk.")
        @Command("test disk")
        public String show() {
            return "shown";
        }

        @Operation("Add the disk.")
        @Command("test disk add")
        public String add(@Field("overwrite") boolean force) {
            return "force=" + force;
        }
    }

    @Test
    void aVerbWithoutParametersDoesNotHideItsSubcommands() throws Exception {
        var calls = new DirectCalls(new Disk());
        assertThat(calls.command("test", "disk")).isEqualTo("shown");
        assertThat(calls.command("test", "disk", "--force", "add")).isEqualTo("force=true");
        assertThatThrownBy(() -> calls.command("test", "disk", "ad")).hasMessageEndingWith("commands: add");
    }
}

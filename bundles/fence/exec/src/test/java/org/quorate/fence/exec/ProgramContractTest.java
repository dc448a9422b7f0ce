package org.quorate.fence.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.kit.FenceAgentContract;
import org.quorate.plugin.kit.TestDevice;
import org.quorate.spi.fence.FenceAgent;

/** The adapter around a program that follows the fence agents API. The program's device is a directory. */
class ProgramContractTest extends FenceAgentContract {
    private static final String PROGRAM = """
            #!/bin/sh
            while IFS== read -r name value; do
                case $name in action) action=$value ;; plug) plug=$value ;; password) password=$value ;; esac
            done
            if [ "$action" = metadata ]; then
                echo '<resource-agent shortdesc="Directories"><parameters>
                  <parameter name="plug" required="1"><shortdesc>directory</shortdesc></parameter>
                  <parameter name="password"><shortdesc>password</shortdesc></parameter>
                  </parameters><actions><action name="reboot"/></actions></resource-agent>'
                exit
            fi
            fail() { echo "$1" >&2; exit 1; }
            cd "$plug" || exit 1
            [ "$password" = hunter2 ] || fail 'login refused'
            [ -e UNREACHABLE ] && fail 'connection refused'
            [ -e UNRESPONSIVE ] && exec sleep 600
            if [ "$action" = status ]; then
                [ "$(cat power)" = on ] && exit 0
                exit 2
            fi
            [ -e STUCK ] || printf %s "$action" >power
            [ "$(cat power)" = "$action" ] || fail 'the outlet did not switch'
            """;

    @TempDir
    Path directory;

    @Override
    protected FenceAgent agent() throws IOException {
        var program = Files.writeString(directory.resolve("fence_directory"), PROGRAM);
        return new ProgramAgent(Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------")));
    }

    @Override
    protected TestDevice newDevice() throws IOException {
        return new Device(Files.createTempDirectory(directory, "outlet"));
    }

    private record Device(Path outlet) implements TestDevice {
        @Override
        public Map<String, String> parameters() {
            return Map.of("plug", outlet.toString(), "password", "hunter2");
        }

        @Override
        public boolean isOn() throws IOException {
            return Files.readString(outlet.resolve("power")).equals("on");
        }

        @Override
        public void setOn(boolean on) throws IOException {
            Files.writeString(outlet.resolve("power"), on ? "on" : "off");
        }

        @Override
        public void inject(Fault fault) throws IOException {
            Files.createFile(outlet.resolve(fault.name()));
        }
    }
}

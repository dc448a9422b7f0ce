package org.quorate.ha.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/** The agent {@code test:Role}. It keeps its role in a file, records its changes, and exits with the status in {@code INSTANCE.ACTION}. */
record ScriptedAgent(Path root) {
    static final String NAME = "test:Role";
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String SCRIPT = """
            #!/bin/sh
            cd "$OCF_ROOT"; me=$OCF_RESOURCE_INSTANCE
            [ $1 = meta-data ] && { echo >>metadata.calls; exec cat metadata; }
            env >$me.environment
            [ $1 = monitor ] || echo $1 $me >>calls
            [ -e $me.$1 ] && { echo told to; exit $(cat $me.$1); }
            case $1 in
            monitor) [ -e $me ] || exit 7; exit $(cat $me) ;;
            start) echo 0 >$me; [ -z "$OCF_RESKEY_score" ] || crm_master -l reboot -v $OCF_RESKEY_score ;;
            demote) echo 0 >$me ;;
            promote) echo 8 >$me ;;
            stop) rm -f $me ;;
            esac
            """;

    Agents install() throws IOException {
        var program = Files.createDirectories(root.resolve("resource.d/test")).resolve("Role");
        Files.writeString(program, SCRIPT);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        write("metadata", """
                <?xml version="1.0"?>
                <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
                <resource-agent><parameters>
                <parameter name="device" required="1"><content type="string"/></parameter>
                <parameter name="score" required="1"><content type="string" default="1"/></parameter>
                </parameters><actions>
                <action name="start" timeout="2m"/><action name="stop" timeout="20s"/>
                <action name="promote" timeout="10"/><action name="demote" timeout="10"/>
                </actions></resource-agent>
                """);
        return new Agents(root, root);
    }

    void write(String file, String text) throws IOException {
        Files.writeString(root.resolve(file), text);
    }

    /** Returns the actions other than monitor since the last call. */
    List<String> calls() throws IOException {
        var file = root.resolve("calls");
        List<String> calls = Files.exists(file) ? Files.readAllLines(file) : List.of();
        Files.deleteIfExists(file);
        return calls;
    }
}

package org.quorate.shell.result;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;
import org.quorate.operations.reply.ResultJson;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.spi.command.ProgramResult;

/** Writes the results of commands as JSON. A 32-bit integer is written unsigned, because node IDs are; no command returns a negative one. */
public final class Json {
    private static final ResultJson FORMAT = ResultJson.complete(value -> switch (value) {
        case ProgramResult program -> program(program);
        case CmapValue entry -> Optional.of(entry.value());
        case QuorumExplanation explanation -> explanation.document();
        case OptionalInt number -> number.stream().boxed().findFirst();
        case OptionalLong number -> number.stream().boxed().findFirst();
        case Integer number -> Integer.toUnsignedLong(number);
        default -> value;
    });

    private Json() {}

    /** Returns the value as one line, without a newline. */
    public static String of(@Nullable Object value) {
        return FORMAT.text(value);
    }

    /** A failure is an object with the one key {@code error}. */
    private static Object program(ProgramResult program) {
        if (program.value().isPresent()) {
            return program.value();
        }
        return program.exitCode() == ExitCodes.OK
                ? Map.of("output", program.output().strip())
                : Map.of("error", program.errors().strip());
    }
}

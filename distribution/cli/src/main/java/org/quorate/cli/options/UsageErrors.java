package org.quorate.cli.options;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Reports invalid arguments with the command, the option and the remedy. */
final class UsageErrors {
    private final CommandLine line;

    UsageErrors(CommandLine line) {
        this.line = line;
    }

    /** Rejects what the parser accepts: unmatched arguments, repeated values and numbers out of range. */
    void check() throws StartException {
        checkUnmatched();
        for (var option : line.getCommandSpec().options()) {
            var values = option.originalStringValues();
            if (values.size() > 1 && option.arity().max() > 0 && !option.isMultiValue()) {
                throw error(option.longestName() + " is given twice; give it once");
            }
            var range = range(option);
            if (range.isPresent() && !values.isEmpty() && !contains(range.get(), values.getFirst())) {
                throw outOfRange(option, values.getFirst(), range.get());
            }
        }
    }

    /** Converts a parser error. An unknown option takes precedence, because it is often the misspelled missing one. */
    StartException translate(ParameterException failure) throws StartException {
        checkUnmatched();
        if (failure instanceof MissingParameterException missing
                && !missing.getMissing().isEmpty()) {
            return errorWithHelp(describe(missing));
        }
        var range = range(failure.getArgSpec());
        if (range.isPresent() && failure.getArgSpec() instanceof OptionSpec option) {
            return outOfRange(option, failure.getValue(), range.get());
        }
        return errorWithHelp(String.valueOf(failure.getMessage()));
    }

    private void checkUnmatched() throws StartException {
        var unmatched = line.getUnmatchedArguments();
        if (unmatched.isEmpty()) {
            return;
        }
        var first = unmatched.getFirst();
        if (!first.startsWith("-")) {
            throw errorWithHelp("unexpected " + first);
        }
        var known = line.getCommandSpec().options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp())
                .flatMap(option -> Arrays.stream(option.names()))
                .sorted()
                .collect(Collectors.joining(", "));
        throw error("unknown option " + first + "; valid options are " + known);
    }

    private static String describe(MissingParameterException failure) {
        var missing = failure.getMissing().getFirst();
        if (!(missing instanceof OptionSpec option)) {
            return missing.paramLabel() + " is missing";
        }
        // picocli uses one exception type for an absent option and for an option without its value.
        return String.valueOf(failure.getMessage()).startsWith("Missing required option")
                ? option.longestName() + " " + option.paramLabel() + " is missing"
                : option.longestName() + " needs a value";
    }

    private static Optional<Range> range(@Nullable ArgSpec argument) {
        return argument != null && argument.userObject() instanceof Field field
                ? Optional.ofNullable(field.getAnnotation(Range.class))
                : Optional.empty();
    }

    private static boolean contains(Range range, String text) {
        try {
            long number = Long.parseLong(text);
            return number >= range.min() && number <= range.max();
        } catch (NumberFormatException _) {
            return false;
        }
    }

    private StartException outOfRange(OptionSpec option, String value, Range range) {
        return error(option.longestName() + ": found " + value + ", must be a number from " + range.min() + " to "
                + range.max());
    }

    private StartException errorWithHelp(String problem) {
        return error(problem + "; see '" + line.getCommandName() + " --help'");
    }

    private StartException error(String problem) {
        return StartException.usage(line.getCommandName() + ": " + problem);
    }
}

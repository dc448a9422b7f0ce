package org.quorate.netcheck.command;

import org.quorate.netcheck.CheckReport;
import org.quorate.spi.command.CommandResult;

/**
 * The result of {@code pvecm netcheck}.
 *
 * @param json whether the report is printed as JSON
 */
public record NetcheckResult(CheckReport report, boolean json) implements CommandResult {
    @Override
    public int exitCode() {
        return report.isGood() ? OK : FAILED;
    }
}

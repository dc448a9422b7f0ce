package org.quorate.plugin.kit;

/**
 * The result of a shell command.
 *
 * @param output standard output
 * @param errors standard error
 */
public record ShellResult(int exitCode, String output, String errors) {}

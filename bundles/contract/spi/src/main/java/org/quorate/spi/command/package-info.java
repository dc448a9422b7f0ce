/**
 * Support for bundles that provide shell commands.
 *
 * <p>A command is a public method of a Gogo command service. It returns a record or a list of records, which a {@link
 * org.quorate.spi.command.ResultRenderer} turns into text and which {@code json (COMMAND)} prints as JSON. A command that changes state is marked
 * {@link org.quorate.spi.command.Audited}. Several sessions may call a command concurrently. This package does not depend on Gogo.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.command;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

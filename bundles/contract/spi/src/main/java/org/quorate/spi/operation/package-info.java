/** Declares an operation once, for the REST API, the shell and the command line. Start with {@link org.quorate.spi.operation.OperationProvider}. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.operation;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

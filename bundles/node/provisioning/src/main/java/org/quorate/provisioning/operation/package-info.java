/** Executes provisioning requests. Runs on the class path, outside the OSGi framework, which a request restarts. */
@NullMarked
package org.quorate.provisioning.operation;

import org.jspecify.annotations.NullMarked;

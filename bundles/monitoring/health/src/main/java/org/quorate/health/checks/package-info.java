/** The checks that need only the public services. They are in this bundle so that they can also report a service that is missing. */
@NullMarked
package org.quorate.health.checks;

import org.jspecify.annotations.NullMarked;

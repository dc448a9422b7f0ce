/** The server: its port, its certificate. */
@NullMarked
package org.quorate.rest.server;

import org.jspecify.annotations.NullMarked;

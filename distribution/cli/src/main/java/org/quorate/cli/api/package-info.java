/** {@code pvesh} and {@code pveum}: clients of the local node's REST API. */
@NullMarked
package org.quorate.cli.api;

import org.jspecify.annotations.NullMarked;

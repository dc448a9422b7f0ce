/** The SDK and its documentation, used as a plugin author would. */
@NullMarked
package org.quorate.integration.sdk;

import org.jspecify.annotations.NullMarked;

/** What goes back: data or errors, as JSON. */
@NullMarked
package org.quorate.rest.response;

import org.jspecify.annotations.NullMarked;

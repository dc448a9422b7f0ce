/** Response bodies, their JSON encoding and their schemas. */
@NullMarked
package org.quorate.rest.response;

import org.jspecify.annotations.NullMarked;

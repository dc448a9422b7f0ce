/** Tests of the response bodies and their schemas. */
@NullMarked
package org.quorate.rest.response;

import org.jspecify.annotations.NullMarked;

@NullMarked
package org.quorate.rest.resource;

import org.jspecify.annotations.NullMarked;

@NullMarked
package org.quorate.rest.request;

import org.jspecify.annotations.NullMarked;

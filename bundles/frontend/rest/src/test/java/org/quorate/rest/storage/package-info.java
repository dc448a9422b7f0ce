@NullMarked
package org.quorate.rest.storage;

import org.jspecify.annotations.NullMarked;

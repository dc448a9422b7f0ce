@NullMarked
package org.quorate.rest.files;

import org.jspecify.annotations.NullMarked;

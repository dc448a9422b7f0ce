@NullMarked
package org.quorate.rest.accounts;

import org.jspecify.annotations.NullMarked;

@NullMarked
package org.quorate.rest.firewall;

import org.jspecify.annotations.NullMarked;

/** What the login code needs from the built-in realm {@code pam}, in addition to the public extension point. */
@NullMarked
package org.quorate.access.realm;

import org.jspecify.annotations.NullMarked;

/** Passwords that a directory knows, by the protocol of RFC 4511. */
@NullMarked
package org.quorate.access.ldap;

import org.jspecify.annotations.NullMarked;

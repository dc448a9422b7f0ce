/** The routes and commands for users, tokens, second factors, groups, roles, realms and the ACL. */
@NullMarked
package org.quorate.access.operation;

import org.jspecify.annotations.NullMarked;

/** What is below {@code /access}: users, groups, roles, rules and tokens. */
@NullMarked
package org.quorate.rest.accounts;

import org.jspecify.annotations.NullMarked;

/** Records which guests and commands use which volumes, for the whole cluster. See {@code docs/design/volume-claims.md}. */
@NullMarked
package org.quorate.storage.claims;

import org.jspecify.annotations.NullMarked;

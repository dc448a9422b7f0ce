/** The reference site, which is the default fixture of system tests. See {@code docs/testing-site.md}. */
@NullMarked
package org.quorate.integration.site;

import org.jspecify.annotations.NullMarked;

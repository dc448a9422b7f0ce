/** Creates, configures, starts and stops guests. */
@NullMarked
package org.quorate.guest.service;

import org.jspecify.annotations.NullMarked;

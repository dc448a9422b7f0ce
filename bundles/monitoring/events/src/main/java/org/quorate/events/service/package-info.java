/** Records cluster events with their causes. */
@NullMarked
package org.quorate.events.service;

import org.jspecify.annotations.NullMarked;

@NullMarked
package org.quorate.guest.service;

import org.jspecify.annotations.NullMarked;

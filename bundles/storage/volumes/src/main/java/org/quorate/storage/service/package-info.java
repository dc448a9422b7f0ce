/** Manages the volumes of the storage in storage.cfg. */
@NullMarked
package org.quorate.storage.service;

import org.jspecify.annotations.NullMarked;

/** Loads the compiled rules into the kernel, and reverts a change that cuts the node off. */
@NullMarked
package org.quorate.firewall.service;

import org.jspecify.annotations.NullMarked;

/** Makes certificates with the JDK's own tool, and keeps them in the tree. */
@NullMarked
package org.quorate.access.certificates;

import org.jspecify.annotations.NullMarked;

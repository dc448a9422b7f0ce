/** What people do, as the cluster log tells it, however much that is. */
@NullMarked
package org.quorate.access.audit;

import org.jspecify.annotations.NullMarked;

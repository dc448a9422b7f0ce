/** Predicts what an operator's action does to the quorum, and describes the quorum device. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.quorum.advice;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

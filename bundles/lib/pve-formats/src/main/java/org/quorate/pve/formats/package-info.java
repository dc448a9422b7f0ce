/**
 * Parses and edits the configuration file formats of Proxmox VE.
 *
 * <p>The classes are immutable, except {@link org.quorate.pve.formats.GuestEditor}, and use no I/O, threads or clocks. A byte order mark, CRLF line endings and tabs do not change the meaning
 * of a file. An edit keeps every other line byte for byte, even if it is not valid UTF-8. Parsing a file never fails: each invalid line
 * becomes a {@link org.quorate.pve.formats.FormatProblem}, and the caller decides whether to warn or to reject the file.
 */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.pve.formats;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

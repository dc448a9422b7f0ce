package org.quorate.threads;

/**
 * Marks a context class loader that a thread has only during a call into a plugin. A supervised thread that starts meanwhile does not keep
 * it, because that would keep the plugin's classes in memory after an update.
 */
public interface BorrowedLoader {}

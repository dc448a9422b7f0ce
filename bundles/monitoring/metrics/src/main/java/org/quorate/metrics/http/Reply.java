package org.quorate.metrics.http;

/** The status code and the plain text of a response. */
record Reply(int status, String text) {}

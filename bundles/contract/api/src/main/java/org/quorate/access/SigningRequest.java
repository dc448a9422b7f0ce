package org.quorate.access;

import java.security.PrivateKey;

/**
 * A private key and a request to have it certified by an external CA.
 *
 * @param key the private key, which must not be sent to the CA
 * @param content the PKCS#10 request, in DER
 */
public record SigningRequest(PrivateKey key, byte[] content) {}

package org.quorate.access;

import java.security.PrivateKey;

/**
 * A key whose certificate is to be signed by an authority that is not the cluster's.
 *
 * @param key stays here
 * @param content what the authority gets: PKCS#10, as DER
 */
public record SigningRequest(PrivateKey key, byte[] content) {}

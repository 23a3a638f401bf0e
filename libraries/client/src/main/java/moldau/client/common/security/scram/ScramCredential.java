package moldau.client.common.security.scram;

/// The salted keys that a broker stores instead of a password (RFC 5802).
public record ScramCredential(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {}

package moldau.client.common.security.scram;

/// What a broker keeps in the place of a password (RFC 5802).
public record ScramCredential(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {}

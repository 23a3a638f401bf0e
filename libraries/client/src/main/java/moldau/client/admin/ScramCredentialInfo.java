package moldau.client.admin;

/// The mechanism of a SCRAM credential, and its number of hash iterations.
public record ScramCredentialInfo(ScramMechanism mechanism, int iterations) {}

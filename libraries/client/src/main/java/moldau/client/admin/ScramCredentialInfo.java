package moldau.client.admin;

/// What is told of a log-in.
///
/// @param iterations how much work it is
public record ScramCredentialInfo(ScramMechanism mechanism, int iterations) {}

package moldau.client.admin;

import java.util.List;

/// The SCRAM credentials of one user.
public record UserScramCredentialsDescription(String name, List<ScramCredentialInfo> credentialInfos) {}

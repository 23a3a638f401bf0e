package moldau.client.admin;

import java.util.List;

/// How a user can log in.
public record UserScramCredentialsDescription(String name, List<ScramCredentialInfo> credentialInfos) {}

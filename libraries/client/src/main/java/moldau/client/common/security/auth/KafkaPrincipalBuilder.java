package moldau.client.common.security.auth;

/// A broker's plug-in that determines a client's principal. The client does not use it, but libraries for both sides
/// link to it.
public interface KafkaPrincipalBuilder extends KafkaPrincipalSerde {
    KafkaPrincipal build(AuthenticationContext context);
}

package moldau.client.common.security.auth;

/// A broker's plug-in that says who a client is. The client does not use it; libraries that hold both ends need it.
public interface KafkaPrincipalBuilder extends KafkaPrincipalSerde {
    KafkaPrincipal build(AuthenticationContext context);
}

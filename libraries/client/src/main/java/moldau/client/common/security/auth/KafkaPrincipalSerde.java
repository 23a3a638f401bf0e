package moldau.client.common.security.auth;

import moldau.client.common.errors.SerializationException;

/// Writes and reads a principal, for requests that a broker passes on to the controller.
public interface KafkaPrincipalSerde {
    byte[] serialize(KafkaPrincipal principal) throws SerializationException;

    KafkaPrincipal deserialize(byte[] bytes) throws SerializationException;
}

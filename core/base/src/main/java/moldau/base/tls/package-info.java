/// TLS on top of a [moldau.base.Network]. [TlsNetwork] wraps the connections of another network, so the same handshakes
/// run over sockets and in the simulator. [TlsIdentity] holds the configured keys, trusted certificates and protocol
/// versions.
///
/// TLS connections copy bytes twice more than plaintext ones, and must read file ranges to encrypt them.
package moldau.base.tls;

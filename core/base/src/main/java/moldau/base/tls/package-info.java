/// TLS between a [moldau.base.Network] and whoever uses one: [TlsNetwork] wraps the connections of
/// another network, so the same handshakes run over sockets and in the simulator. [TlsIdentity] is
/// what settings say of keys, trusted certificates and versions.
///
/// Bytes are copied twice more than in plain text, and ranges of files are read before they are
/// sealed: the price of encryption, paid by these connections only.
package moldau.base.tls;

/// The client side of SASL (RFC 4422, KIP-43, KIP-152), and the parts that it shares with the server. [SaslNetwork]
/// authenticates the connections of clients and those between brokers. [Jaas] parses JAAS entries, and [ScramText]
/// parses SCRAM messages.
package moldau.wire.sasl;

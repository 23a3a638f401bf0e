/// Logging in by SASL (RFC 4422, KIP-43, KIP-152), as far as both ends share it: [SaslNetwork] is the end that
/// logs in, for clients and for brokers among themselves; [Jaas] reads the lines that settings have
/// credentials in; [ScramText] is what SCRAM says.
package moldau.wire.sasl;

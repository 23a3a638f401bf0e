/// Encryption and authentication. [ListenerNetworks] sets up TLS, and [Authentications] identifies clients.
package moldau.broker.security;

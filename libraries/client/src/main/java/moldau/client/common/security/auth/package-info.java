/// Principals, security protocols, and the plug-ins for authentication.
package moldau.client.common.security.auth;

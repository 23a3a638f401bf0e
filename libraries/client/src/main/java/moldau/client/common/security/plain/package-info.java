/// Logging in with a name and a password as they are.
package moldau.client.common.security.plain;

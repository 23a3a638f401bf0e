/// Logging in with the proof of a password.
package moldau.client.common.security.scram;

/// PLAIN authentication, with a user name and a password.
package moldau.client.common.security.plain;

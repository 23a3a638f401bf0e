/// Tokens with which one logs in on behalf of their owner, for a time.
package moldau.client.common.security.token.delegation;

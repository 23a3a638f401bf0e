/// Delegation tokens, with which a client authenticates on behalf of their owner for a limited time.
package moldau.client.common.security.token.delegation;

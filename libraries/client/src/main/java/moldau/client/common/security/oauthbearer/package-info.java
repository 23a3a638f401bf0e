/// Logging in with a token, and the plug-ins by which a program gets its tokens.
package moldau.client.common.security.oauthbearer;

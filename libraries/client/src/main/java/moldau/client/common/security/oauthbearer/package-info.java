/// OAUTHBEARER authentication, and the plug-ins that supply its tokens.
package moldau.client.common.security.oauthbearer;

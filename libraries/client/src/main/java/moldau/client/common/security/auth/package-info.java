/// Who somebody is, how brokers are spoken to, and the plug-ins that have a say in both.
package moldau.client.common.security.auth;

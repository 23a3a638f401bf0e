/// SCRAM authentication.
package moldau.client.common.security.scram;

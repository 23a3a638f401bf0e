/// Who is spoken to, and how it is known: [ListenerNetworks] encrypts what is to be encrypted.
package moldau.broker.security;

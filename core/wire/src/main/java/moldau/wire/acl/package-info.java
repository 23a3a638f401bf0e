/// The words of access rules (KIP-11, KIP-290), as requests and records number them.
package moldau.wire.acl;

/// The enums of ACLs (KIP-11, KIP-290), with the codes that requests and metadata records use.
package moldau.wire.acl;

/// Access control lists (ACLs), and filters for them.
package moldau.client.common.acl;

/// What clients may do.
package moldau.client.common.acl;

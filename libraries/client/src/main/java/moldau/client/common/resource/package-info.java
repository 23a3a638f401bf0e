/// The resources that ACLs apply to.
package moldau.client.common.resource;

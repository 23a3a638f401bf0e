/// What rules of access are about.
package moldau.client.common.resource;

/// The entities, filters and changes of client quotas.
package moldau.client.common.quota;

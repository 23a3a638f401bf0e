/// Kafka's admin API. Start with [moldau.client.admin.Admin].
package moldau.client.admin;

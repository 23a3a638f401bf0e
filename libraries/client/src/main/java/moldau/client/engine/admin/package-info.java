/// Administrative calls about many topics, groups or brokers at once, for the admin clients and the tools. Start with
/// [moldau.client.engine.admin.BulkCall].
package moldau.client.engine.admin;

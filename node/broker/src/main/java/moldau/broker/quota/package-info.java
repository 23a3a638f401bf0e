/// Client quotas on bytes, event loop time, partition mutations and new connections. Read [ClientQuotas] first.
package moldau.broker.quota;

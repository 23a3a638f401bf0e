/// Whom a quota is for, and how quotas are looked for and changed.
package moldau.client.common.quota;

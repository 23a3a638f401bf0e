/// What the broker and the services say to the audit log: who did what, from where, and with which outcome. [Audit]
/// takes an [AuditEntry] on any thread. `moldau.server.audit` writes the file.
package moldau.base.audit;

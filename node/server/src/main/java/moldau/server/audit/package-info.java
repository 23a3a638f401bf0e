/// The audit log as a file. [AuditLog] queues entries and writes them on a thread of its own, [Ocsf] makes their
/// lines, and [AuditFiles] rotates the files. [AuditReader] reads them for `moldau audit`.
/// `moldau.base.audit` has the entries themselves.
package moldau.server.audit;

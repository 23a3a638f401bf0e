package moldau.server.audit;

import moldau.base.audit.AuditEntry;

/// An entry with its time, as it waits to be written.
///
/// @param count how many like it the entry stands for
record TimedEntry(AuditEntry entry, long wallMs, long count) {}

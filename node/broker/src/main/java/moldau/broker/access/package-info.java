/// What each api needs, and what becomes of a question whose asker has not all of it. [Rights] has a row
/// for each api; [Screened] is what the row makes of a question. `api.Guarded` stands before the handlers
/// and asks here, if the node has an authorizer: without one nothing of this is made or called.
package moldau.broker.access;

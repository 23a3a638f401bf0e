/// The state of a cluster as operators see it. The console, the commands and a node's warnings share these classes,
/// which take an `Admin` and know nothing of HTTP.
package moldau.status;

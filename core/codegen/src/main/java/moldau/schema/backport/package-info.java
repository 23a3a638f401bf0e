/// Rewrites the compiled libraries so that they run on Java 17, and fails the build where that is not possible.
/// Start at [moldau.schema.backport.Backport].
package moldau.schema.backport;

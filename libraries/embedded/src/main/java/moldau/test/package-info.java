/// An embedded node for tests. [Moldau] starts one, and [MoldauExtension] does so for JUnit.
///
/// It is the production broker, on real sockets. Its data can be in memory, and a test can move its clock and inject
/// faults. No client is included, so a test uses the same client as its program.
package moldau.test;

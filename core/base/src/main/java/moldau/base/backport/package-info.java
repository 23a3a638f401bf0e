/// What the libraries use of the JDK and Java 17 lacks. No source calls these classes. The build does, in the class
/// files that it rewrites for Java 17 to 24: see docs/internals/decisions/0014-java-17-by-rewriting-classes.md.
///
/// A public static method of a class whose name ends in `Methods` stands in for the JDK's method of the same name and
/// signature. For an instance method, its first parameter is the receiver.
package moldau.base.backport;

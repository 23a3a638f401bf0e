/// Build time only: makes of our compiled client and Streams the classes that stand in for Apache's.
package moldau.swap.renamer;

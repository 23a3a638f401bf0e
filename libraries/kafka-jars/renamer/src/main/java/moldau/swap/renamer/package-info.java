/// The build step that renames our compiled client and Streams classes, so that they can replace Apache's.
package moldau.swap.renamer;

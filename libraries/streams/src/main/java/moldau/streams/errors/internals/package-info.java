/// What the published handlers and the engine both know. Programs import nothing from here.
package moldau.streams.errors.internals;

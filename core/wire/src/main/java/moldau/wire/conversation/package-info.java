/// What both ends of one connection know of it.
///
/// [moldau.wire.conversation.FrameReader] cuts the stream of bytes into frames, on either end;
/// [moldau.wire.conversation.Correspondence] is the asking end: it numbers requests and knows by
/// which api and version each answer is to be read. No sockets in these two: they are the caller's.
/// [moldau.wire.conversation.Link] is that end with its connection, for clients and for nodes that ask
/// each other; by which [moldau.base.Network] it goes, encrypted or logged in, it does not know.
package moldau.wire.conversation;

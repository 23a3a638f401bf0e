/// How mirrors are written into settings and reported. The controller, the brokers, the console and the commands all
/// read these formats. Read [moldau.wire.mirror.MirrorDefinition] first.
package moldau.wire.mirror;

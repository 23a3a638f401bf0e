package moldau.base.objectstore;

/// What became of a segment or a backup whose key was to be wrapped with the current key pair.
public enum RekeyOutcome { REWRAPPED, CURRENT, UNENCRYPTED, FAILED }

/// Object stores and the encryption of their objects, which tiered storage and backups both use. The store for S3 is in
/// a module of its own, because it needs Amazon's client.
package moldau.base.objectstore;

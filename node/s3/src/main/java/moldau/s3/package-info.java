/// The remote tier in a bucket, by Amazon's client for S3. A node loads this module only if its settings name one.
package moldau.s3;

/// Tiered storage on S3, through the AWS SDK. A node loads this module only if its settings name a bucket.
package moldau.s3;

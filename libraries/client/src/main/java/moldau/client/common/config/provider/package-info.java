/// Config providers, which supply secrets from files, directories and the environment.
package moldau.client.common.config.provider;

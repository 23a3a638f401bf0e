/// Types of settings that Java lacks.
package moldau.client.common.config.types;

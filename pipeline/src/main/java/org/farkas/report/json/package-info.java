/**
 * Writes and reads {@code result.json}; the format is in {@code docs/formats/result.schema.json}.
 */
package org.farkas.report.json;

/** Writes and reads {@code result.json}; the format is in {@code docs/formats/result.md}. */
package org.farkas.report.json;

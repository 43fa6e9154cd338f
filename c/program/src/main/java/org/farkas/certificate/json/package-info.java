/**
 * Writes and reads certificates; the format is in {@code docs/internals/formats/certificate.md}.
 */
package org.farkas.certificate.json;
